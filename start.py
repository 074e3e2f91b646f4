"""Starts the advisor or its tests, and installs what they need the first time.

    python start.py                      the advisor, in the browser
    python start.py --server.port 9000   the same; arguments are handed on to Streamlit
    python start.py test                 the short tests, side by side on all processors
    python start.py test --slow          the longer ones, which `check` runs too
    python start.py test -k storage      the same; arguments are handed on to pytest
    python start.py check                linter, layers, types, the short tests and the longer ones
    python start.py refresh              writes anew what is generated: pages, schemas, examples

Everything is installed into the folder .venv beside this file (or the one that the environment
variable ADVISOR_VENV names). No administrator rights are needed; deleting the folder undoes it.
It is brought up to date when the requirements change, and made anew when it is damaged or made
for another Python. pip's own settings (proxy, index, certificates) apply. A Python that is newer
than the tested ones gets the ranges of requirements.in instead of the pinned versions, and no
hashes are checked.

Without a network: on a machine that has one, with the same system and Python, collect the
packages by

    python -m pip wheel -r requirements-dev.txt -w wheels

and put the folder wheels beside this file. While it is there, nothing is fetched.

This file uses the standard library alone. Python 3.6 and later can read it, so that an old
Python says what is missing instead of failing on a line it does not understand.
"""

import hashlib
import importlib.util
import io
import os
import shutil
import signal
import socket
import subprocess
import sys
import sysconfig
from pathlib import Path

ROOT = Path(__file__).resolve().parent
OLDEST = (3, 11)
NEWEST = (3, 15)  # that is tested, and that the pinned packages have wheels for
APP_REQUIREMENTS = "requirements.txt"
TEST_REQUIREMENTS = "requirements-dev.txt"  # takes in the app's
TYPED = ["app.py", "page.py", "advise.py", "start.py", "hatch_build.py", "hyperv_ha_advisor"]
TYPED += ["cli", "screens", "documents", "diagrams", "knowledge", "facts", "tools", "benchmarks"]
FIRST_RUN = "not slow and not release"
STAMP = "installed.txt"
FIRST_PORT = 8501
INTERRUPTED = 130
WINDOWS_MAX_PATH = 259
LONGEST_INSTALLED_PATH = 139  # below the virtual environment; the file is one of Streamlit's

# Run by the environment's Python. It prints its version, then what should be there and is not.
PROBE = """
import importlib.util, sys
names = ("pip", "experta", "streamlit")
missing = [name for name in names if importlib.util.find_spec(name) is None]
print("%d.%d" % sys.version_info[:2], *missing)
"""


class StartError(Exception):
    """Something that only the person at the keyboard can put right, as a sentence."""


def python_problem(version: "tuple[int, int]", implementation: str, platform: str) -> str:
    """Say why this Python cannot be used; empty if it can."""
    if version < OLDEST:
        found = f"{version[0]}.{version[1]}"
    elif implementation != "cpython":
        found = implementation
    elif platform in ("win32", "win-arm64"):
        found = f"built for {platform}, for which not all packages exist"
    else:
        return ""
    return (
        f"The advisor needs Python {OLDEST[0]}.{OLDEST[1]} to {NEWEST[0]}.{NEWEST[1]}, 64 bit "
        f"(on Windows the x64 edition, also on ARM). This Python is {found}. If another one is "
        "installed, start with that: for example 'py -3.15 start.py' on Windows, "
        "'python3.15 start.py' elsewhere."
    )


def is_untested_python() -> bool:
    """Return whether this Python is newer than those that the packages are pinned for."""
    return sys.version_info[:2] > NEWEST


def split_arguments(arguments: "list[str]") -> "tuple[str, list[str]]":
    """Tell which requirements are asked for, the app's or the tests', and what is handed on."""
    if arguments[:1] == ["test"]:
        return TEST_REQUIREMENTS, arguments[1:]
    if arguments[:1] in (["check"], ["refresh"]):
        return TEST_REQUIREMENTS, arguments
    return APP_REQUIREMENTS, arguments


def builder_commands(arguments: "list[str]") -> "list[list[str]]":
    """Compose what is run one after the other with the tests' requirements."""
    if arguments[:1] == ["refresh"]:
        return [["-m", "tools.docs", *arguments[1:]]]
    if arguments[:1] == ["check"]:
        style = [["-m", "ruff", "check", "."], ["-m", "ruff", "format", "--check", "."]]
        layers = ["-m", "tools.check_layers"]
        return [*style, layers, ["-m", "mypy", *TYPED], pytest_arguments(arguments[1:])]
    return [pytest_arguments(arguments or ["-m", FIRST_RUN])]


def child_environment(environ: "dict[str, str]") -> "dict[str, str]":
    """Leave out what would lend another Python's modules; keep all else, pip's settings too."""
    foreign = {"PYTHONHOME", "PYTHONPATH", "VIRTUAL_ENV", "__PYVENV_LAUNCHER__"}
    foreign.add("PYTHONDONTWRITEBYTECODE")  # each start would compile everything anew
    return {name: value for name, value in environ.items() if name not in foreign}


def venv_folder(environ: "dict[str, str]") -> Path:
    """Name the folder of the virtual environment."""
    return ROOT / (environ.get("ADVISOR_VENV") or ".venv")


def venv_python(folder: Path, windows: bool) -> Path:
    """Name the Python inside a virtual environment."""
    return folder / "Scripts" / "python.exe" if windows else folder / "bin" / "python"


def path_limit() -> "int | None":
    """Tell how long a path may be on this computer; None if no limit is in reach."""
    if sys.platform == "win32":
        import winreg

        try:
            name = r"SYSTEM\CurrentControlSet\Control\FileSystem"
            with winreg.OpenKey(winreg.HKEY_LOCAL_MACHINE, name) as key:
                has_long_paths = winreg.QueryValueEx(key, "LongPathsEnabled")[0] == 1
        except OSError:
            has_long_paths = False
        return None if has_long_paths else WINDOWS_MAX_PATH
    return None


def check_path_length(folder: Path, limit: "int | None") -> None:
    """Refuse a folder in which pip would fail halfway, because a file's path gets too long."""
    length = len(str(folder))
    if limit is not None and length + LONGEST_INSTALLED_PATH > limit:
        raise StartError(
            f"The path {folder} is too long for Windows: it has {length} characters, and the "
            f"packages fit only below {limit - LONGEST_INSTALLED_PATH + 1}. Move the advisor to a "
            "short folder outside OneDrive, such as %USERPROFILE%\\advisor, or set ADVISOR_VENV "
            "to a short folder."
        )


def stamp_lines(root: Path, requirements: str, version: str) -> "list[str]":
    """Describe what an installation fulfils, what was asked for first."""
    names = [requirements]
    if requirements == TEST_REQUIREMENTS:
        names.append(APP_REQUIREMENTS)
    digests = {name: hashlib.sha256((root / name).read_bytes()).hexdigest() for name in names}
    return [f"{version} {name} {digests[name]}" for name in names]


def next_step(stamp: str, wanted: str, probed: str) -> str:
    """Tell what a virtual environment needs: rebuild, install or start.

    The stamp is written last, so a first installation that was broken off has none.
    What the probe printed is empty where that Python does not run.
    """
    if not stamp or probed.split() != wanted.split()[:1]:
        return "rebuild"
    return "start" if wanted in stamp.splitlines() else "install"


def without_hashes(requirements: str) -> str:
    """Drop the hashes from a list of requirements."""
    lines = [line.rstrip(" \\") for line in requirements.splitlines()]
    return "".join(f"{line}\n" for line in lines if not line.lstrip().startswith("--hash="))


def package_source(root: Path, requirements: str, folder: Path) -> "list[str]":
    """Tell where the packages come from: the folder wheels beside this file, if there is one.

    The hashes do not hold there: frozendict is published as source, and pip has built the wheel.
    """
    wheels = root / "wheels"
    offline = ["--no-index", "--find-links", str(wheels)] if wheels.is_dir() else []
    if is_untested_python():
        return [*offline, "-r", str((root / requirements).with_suffix(".in"))]
    if not offline:
        return ["--require-hashes", "-r", str(root / requirements)]
    for name in {requirements, APP_REQUIREMENTS}:
        text = (root / name).read_text(encoding="utf-8")
        (folder / name).write_text(without_hashes(text), encoding="utf-8")
    return [*offline, "-r", str(folder / requirements)]


def option(arguments: "list[str]", name: str) -> str:
    """Find the value of "--name value" or "--name=value"; empty if there is none."""
    for place, argument in enumerate(arguments):
        if argument == name:
            return "".join(arguments[place + 1 : place + 2])
        if argument.startswith(f"{name}="):
            return argument[len(name) + 1 :]
    return ""


def free_port() -> int:
    """Find a port, the usual one if possible: the browser keeps a draft for each port."""
    for port in range(FIRST_PORT, FIRST_PORT + 100):
        try:
            socket.create_server(("127.0.0.1", port)).close()
        except OSError:
            continue
        return port
    raise StartError(f"No port from {FIRST_PORT} on is free. Name one with --server.port.")


def read_if_there(path: Path) -> str:
    """Read a file; one that is missing or damaged counts as empty."""
    try:
        return path.read_text(encoding="utf-8")
    except (OSError, UnicodeDecodeError):
        return ""


def probe(python: Path, environ: "dict[str, str]") -> str:
    """Run PROBE in a virtual environment; empty if its Python does not run."""
    try:
        answer = subprocess.run(
            [str(python), "-I", "-c", PROBE],
            env=environ,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            encoding="utf-8",
            errors="replace",
            check=True,
        )
    except (OSError, subprocess.CalledProcessError):
        return ""
    return answer.stdout


def make_venv(folder: Path, environ: "dict[str, str]") -> None:
    """Make an empty virtual environment, in place of a damaged one if need be."""
    if folder.exists() and not folder.name.startswith(".venv"):
        ours = (folder / "pyvenv.cfg").is_file() or (folder.is_dir() and not any(folder.iterdir()))
        if not ours:
            raise StartError(f"{folder} is not a virtual environment, so it is left as it is.")
    if folder.resolve() == Path(sys.prefix).resolve():
        raise StartError(
            f"{folder} has to be made anew, but the Python that would do it is the one inside. "
            "Leave it ('deactivate') and start again."
        )
    if importlib.util.find_spec("ensurepip") is None:
        raise StartError(
            "This Python comes without ensurepip, which virtual environments need. On Debian and "
            f"Ubuntu the package python{sys.version_info[0]}.{sys.version_info[1]}-venv brings "
            "it; a Python from python.org has it."
        )
    if subprocess.call([sys.executable, "-m", "venv", "--clear", str(folder)], env=environ):
        raise StartError(
            f"{folder} could not be made; the reason stands above. If the advisor is running, "
            "stop it first."
        )


def install(folder: Path, python: Path, requirements: str, environ: "dict[str, str]") -> None:
    """Let pip install a list of requirements."""
    options = [] if sys.stdout.isatty() else ["--quiet"]
    options += package_source(ROOT, requirements, folder)
    name = Path(options[-1]).name
    print(f"Installing {name} into {folder}; this takes a minute or two.", flush=True)
    command = [str(python), "-m", "pip", "install", "--no-user", "--disable-pip-version-check"]
    # A small part of what is installed is ever imported, and Python compiles that by itself.
    if subprocess.call([*command, "--no-compile", *options], env=environ):
        raise StartError(
            f"pip could not install {name}; the reason stands above. Behind a proxy, set "
            "HTTPS_PROXY or configure pip. Without a network, see 'python start.py --help'."
        )


def rebuild(folder: Path, python: Path, requirements: str, environ: "dict[str, str]") -> None:
    """Make the environment anew. If that fails, an earlier complete one is put back."""
    folder = folder.resolve()
    previous = folder.with_name(f"{folder.name}-previous-{os.getpid()}")
    complete = (folder / STAMP).is_file() and (folder / "pyvenv.cfg").is_file()
    keep = complete and folder != Path(sys.prefix).resolve()
    if keep:
        try:
            folder.rename(previous)
        except OSError as error:
            raise StartError(
                f"{folder} has to be made anew, but cannot be moved: {error.strerror}. If the "
                "advisor is running, stop it first; otherwise empty the folder."
            ) from None
    try:
        make_venv(folder, environ)
        install(folder, python, requirements, environ)
    except BaseException:
        if keep:
            shutil.rmtree(folder, ignore_errors=True)
            previous.rename(folder)
        raise
    if keep:
        shutil.rmtree(previous, ignore_errors=True)


def prepare(requirements: str, environ: "dict[str, str]") -> Path:
    """Bring the virtual environment up to date and name its Python."""
    folder = venv_folder(environ)
    python = venv_python(folder, os.name == "nt")
    stamp = folder / STAMP
    lines = stamp_lines(ROOT, requirements, f"{sys.version_info[0]}.{sys.version_info[1]}")
    step = next_step(read_if_there(stamp), lines[0], probe(python, environ))
    if step == "start":
        return python
    check_path_length(folder, path_limit())
    if step == "rebuild":
        rebuild(folder, python, requirements, environ)
    else:
        # If pip fails, what is installed stays usable: the tests only add to the app's packages.
        kept = [line for line in read_if_there(stamp).splitlines() if line in lines]
        stamp.write_text("".join(f"{line}\n" for line in kept or ["outdated"]), encoding="utf-8")
        install(folder, python, requirements, environ)
    stamp.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    return python


def streamlit_arguments(arguments: "list[str]", environ: "dict[str, str]") -> "list[str]":
    """Compose Streamlit's arguments.

    Its greeting is replaced, because it recommends tools for people who write such apps.
    """
    port = option(arguments, "--server.port") or environ.get("STREAMLIT_SERVER_PORT")
    port = port or str(free_port())
    print(f"The advisor: http://127.0.0.1:{port} (Ctrl+C ends it)", flush=True)
    given = ["--server.port", port, "--logger.hideWelcomeMessage", "true"]
    return ["run", "app.py", *given, *arguments]


def pytest_arguments(arguments: "list[str]") -> "list[str]":
    """Compose pytest's arguments: a process for each processor, unless something else is said."""
    rest = [argument for argument in arguments if argument != "--slow"]
    chosen = [] if rest == arguments else ["-m", "slow and not release"]
    alone = any(argument.startswith(("-n", "--numprocesses", "--pdb")) for argument in rest)
    together = [] if alone else ["-n", "auto", "--dist", "worksteal"]
    return ["-m", "pytest", *together, *chosen, *rest]


def run(command: "list[str]", environ: "dict[str, str]", folder: "Path | None" = ROOT) -> int:
    """Run a command to its end. Ctrl+C reaches it too, and it is given time to end by itself."""
    with subprocess.Popen(command, env=environ, cwd=folder) as child:
        signal.signal(signal.SIGTERM, lambda *_: child.terminate())
        try:
            status = child.wait()
        except KeyboardInterrupt:
            try:
                child.wait(timeout=10)
            except (KeyboardInterrupt, subprocess.TimeoutExpired):
                child.kill()
            return INTERRUPTED
    return status if status >= 0 else 128 - status


def main(arguments: "list[str]") -> int:
    """Install what is missing, then start the app or the tests."""
    if arguments[:1] in (["-h"], ["--help"]):
        print(__doc__)
        return 0
    if isinstance(sys.stdout, io.TextIOWrapper):
        # Redirected output on Windows uses a code page, which may lack letters of this path.
        sys.stdout.reconfigure(errors="backslashreplace")
    if is_untested_python():
        print(
            f"start.py: The advisor is untested on Python {sys.version_info[0]}."
            f"{sys.version_info[1]}. It tries the version ranges of requirements.in, so hashes "
            f"are not checked. If that fails, use Python {NEWEST[0]}.{NEWEST[1]}.",
            file=sys.stderr,
        )
    requirements, rest = split_arguments(arguments)
    environ = child_environment(dict(os.environ))
    try:
        python = prepare(requirements, environ)
        if requirements == TEST_REQUIREMENTS:
            statuses = (run([str(python), *command], environ) for command in builder_commands(rest))
            return next((status for status in statuses if status), 0)
        return run([str(python), "-m", "streamlit", *streamlit_arguments(rest, environ)], environ)
    except StartError as problem:
        print(f"start.py: {problem}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return INTERRUPTED


if __name__ == "__main__":
    PROBLEM = python_problem(
        (sys.version_info[0], sys.version_info[1]),
        sys.implementation.name,
        sysconfig.get_platform(),
    )
    sys.exit(PROBLEM or main(sys.argv[1:]))
