"""What start.py decides, without a network and without making an environment."""

import hashlib
import os
import socket
import sys
from importlib.metadata import files
from pathlib import Path

import pytest
from packaging.requirements import Requirement

import start
from tools.lock_requirements import MINORS
from tools.windows_wheels import windows_pins

SIDE_BY_SIDE = ("-n", "auto", "--dist", "worksteal")


@pytest.fixture(autouse=True)
def any_path_length(monkeypatch):
    """Temporary folders can be long on Windows, and nothing is installed into them."""
    monkeypatch.setattr(start, "path_limit", lambda: None)


@pytest.fixture
def tested_python(monkeypatch):
    monkeypatch.setattr(start, "NEWEST", sys.version_info[:2])


@pytest.fixture
def untested_python(monkeypatch):
    monkeypatch.setattr(start, "NEWEST", (3, sys.version_info[1] - 1))


def requirements_folder(folder: Path) -> Path:
    (folder / start.APP_REQUIREMENTS).write_text(
        "experta==1.9.4 \\\n    --hash=sha256:aa \\\n    --hash=sha256:bb\n    # via us\n"
        "watchdog==7.1.0 ; sys_platform != 'darwin' \\\n    --hash=sha256:cc\n",
        encoding="utf-8",
    )
    (folder / start.TEST_REQUIREMENTS).write_text(
        "-r requirements.txt\npytest==9.2.0 \\\n    --hash=sha256:dd\n", encoding="utf-8"
    )
    return folder


def digest(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@pytest.mark.parametrize("minor", [11, 12, 13, 14, 15, 16])
@pytest.mark.parametrize("platform", ["win-amd64", "linux-x86_64", "macosx-11.0-arm64"])
def test_supported_python(minor: int, platform: str) -> None:
    assert start.python_problem((3, minor), "cpython", platform) == ""


@pytest.mark.parametrize(
    ("version", "implementation", "platform", "named"),
    [
        ((3, 10), "cpython", "linux-x86_64", "This Python is 3.10."),
        ((3, 16), "cpython", "win32", "built for win32"),
        ((3, 12), "pypy", "linux-x86_64", "This Python is pypy."),
        ((3, 12), "cpython", "win32", "built for win32"),
        ((3, 12), "cpython", "win-arm64", "built for win-arm64"),
    ],
)
def test_unsupported_python_is_told_what_is_needed(
    version: tuple[int, int], implementation: str, platform: str, named: str
) -> None:
    problem = start.python_problem(version, implementation, platform)
    assert "3.11 to 3.15" in problem
    assert named in problem
    assert problem.isascii()


@pytest.mark.parametrize(
    ("arguments", "requirements", "rest"),
    [
        ([], start.APP_REQUIREMENTS, []),
        (["--server.port", "9000"], start.APP_REQUIREMENTS, ["--server.port", "9000"]),
        (["test"], start.TEST_REQUIREMENTS, []),
        (["test", "-k", "test"], start.TEST_REQUIREMENTS, ["-k", "test"]),
        (["check", "-x"], start.TEST_REQUIREMENTS, ["check", "-x"]),
        (["refresh"], start.TEST_REQUIREMENTS, ["refresh"]),
        (["--theme.base", "test"], start.APP_REQUIREMENTS, ["--theme.base", "test"]),
    ],
)
def test_arguments(arguments: list[str], requirements: str, rest: list[str]) -> None:
    assert start.split_arguments(arguments) == (requirements, rest)


def test_python_of_an_environment() -> None:
    folder = Path("some") / ".venv"
    assert start.venv_python(folder, windows=True) == folder / "Scripts" / "python.exe"
    assert start.venv_python(folder, windows=False) == folder / "bin" / "python"


def test_folder_of_the_environment(tmp_path: Path) -> None:
    assert start.venv_folder({}) == start.ROOT / ".venv"
    assert start.venv_folder({"ADVISOR_VENV": ""}) == start.ROOT / ".venv"
    assert start.venv_folder({"ADVISOR_VENV": ".venv-3.12"}) == start.ROOT / ".venv-3.12"
    assert start.venv_folder({"ADVISOR_VENV": str(tmp_path)}) == tmp_path


def test_another_environment_does_not_leak_but_pip_keeps_its_settings() -> None:
    kept = {"PATH": "p", "PIP_INDEX_URL": "i", "HTTPS_PROXY": "h", "PYTHONIOENCODING": "cp932"}
    leaking = {"PYTHONHOME": "a", "PYTHONPATH": "b", "VIRTUAL_ENV": "c"}
    assert start.child_environment(kept | leaking) == kept


def test_stamp_changes_with_requirements_and_python(tmp_path: Path) -> None:
    folder = requirements_folder(tmp_path)
    app = digest(folder / start.APP_REQUIREMENTS)
    test = digest(folder / start.TEST_REQUIREMENTS)
    assert start.stamp_lines(folder, start.APP_REQUIREMENTS, "3.11") == [
        f"3.11 requirements.txt {app}"
    ]
    assert start.stamp_lines(folder, start.TEST_REQUIREMENTS, "3.12") == [
        f"3.12 requirements-dev.txt {test}",
        f"3.12 requirements.txt {app}",
    ]


def test_the_starter_and_the_package_name_the_same_pythons() -> None:
    assert [(3, MINORS[0]), (3, MINORS[-1])] == [start.OLDEST, start.NEWEST]


@pytest.mark.parametrize("minor", MINORS)
def test_tests_take_in_what_the_app_needs_and_pin_nothing_twice(minor: int) -> None:
    app, tests = (
        (start.ROOT / name).read_text(encoding="utf-8")
        for name in (start.APP_REQUIREMENTS, start.TEST_REQUIREMENTS)
    )
    assert tests.startswith(f"-r {start.APP_REQUIREMENTS}\n")
    lines = start.without_hashes(app + tests).splitlines()
    pinned = [
        pin.name
        for pin in (Requirement(line) for line in lines if line[:1].isalnum())
        if "python_full_version" not in str(pin.marker)
        or pin.marker.evaluate({"python_full_version": f"3.{minor}.0"})
    ]
    assert {"streamlit", "pytest", "numpy", "pyyaml"} <= set(pinned)
    assert len(pinned) == len(set(pinned))


@pytest.mark.parametrize(
    ("stamp", "probed", "step"),
    [
        ("3.12 requirements.txt new\n", "3.12\n", "start"),
        ("3.12 requirements-dev.txt x\n3.12 requirements.txt new\n", "3.12\n", "start"),
        ("3.12 requirements.txt old\n", "3.12\n", "install"),
        ("3.12 requirements.txt newer\n", "3.12\n", "install"),
        ("", "3.12\n", "rebuild"),  # never finished
        ("3.12 requirements.txt new\n", "", "rebuild"),  # its Python does not run
        ("3.12 requirements.txt new\n", "3.12 streamlit\n", "rebuild"),  # a package was deleted
        ("3.11 requirements.txt new\n", "3.11\n", "rebuild"),  # made for another Python
        ("3.12 requirements.txt new\n", "3.11\n", "rebuild"),
    ],
)
def test_next_step(stamp: str, probed: str, step: str) -> None:
    assert start.next_step(stamp, "3.12 requirements.txt new", probed) == step


def test_probe_of_this_python_finds_everything() -> None:
    environ = start.child_environment(dict(os.environ))
    version = f"{sys.version_info[0]}.{sys.version_info[1]}"
    assert start.probe(Path(sys.executable), environ).split() == [version]


def test_probe_of_no_python_is_empty(tmp_path: Path) -> None:
    broken = tmp_path / "python"
    assert start.probe(broken, {}) == ""
    broken.write_text("not a program", encoding="utf-8")
    assert start.probe(broken, {}) == ""


@pytest.mark.usefixtures("tested_python")
def test_packages_come_from_the_network_and_are_checked(tmp_path: Path) -> None:
    folder = requirements_folder(tmp_path)
    assert start.package_source(folder, start.APP_REQUIREMENTS, tmp_path / "venv") == [
        "--require-hashes",
        "-r",
        str(folder / start.APP_REQUIREMENTS),
    ]


@pytest.mark.usefixtures("tested_python")
def test_packages_come_from_the_folder_wheels_without_hashes(tmp_path: Path) -> None:
    folder = requirements_folder(tmp_path)
    venv = tmp_path / "venv"
    venv.mkdir()
    (folder / "wheels").mkdir()
    bare = venv / start.APP_REQUIREMENTS
    assert start.package_source(folder, start.APP_REQUIREMENTS, venv) == [
        "--no-index",
        "--find-links",
        str(folder / "wheels"),
        "-r",
        str(bare),
    ]
    assert bare.read_text(encoding="utf-8") == (
        "experta==1.9.4\n    # via us\nwatchdog==7.1.0 ; sys_platform != 'darwin'\n"
    )


@pytest.mark.usefixtures("tested_python")
def test_packages_of_the_tests_come_from_there_with_those_of_the_app(tmp_path: Path) -> None:
    folder = requirements_folder(tmp_path)
    venv = tmp_path / "venv"
    venv.mkdir()
    (folder / "wheels").mkdir()
    last = start.package_source(folder, start.TEST_REQUIREMENTS, venv)[-1]
    assert last == str(venv / start.TEST_REQUIREMENTS)
    assert Path(last).read_text(encoding="utf-8") == "-r requirements.txt\npytest==9.2.0\n"
    assert "--hash" not in (venv / start.APP_REQUIREMENTS).read_text(encoding="utf-8")


@pytest.mark.usefixtures("untested_python")
@pytest.mark.parametrize("name", ["requirements", "requirements-dev"])
def test_a_newer_python_gets_the_ranges_and_no_pins(name: str, tmp_path: Path) -> None:
    ranges = ["-r", str(tmp_path / f"{name}.in")]
    assert start.package_source(tmp_path, f"{name}.txt", tmp_path) == ranges
    (tmp_path / "wheels").mkdir()
    offline = ["--no-index", "--find-links", str(tmp_path / "wheels")]
    assert start.package_source(tmp_path, f"{name}.txt", tmp_path) == [*offline, *ranges]
    lines = (start.ROOT / f"{name}.in").read_text(encoding="utf-8").splitlines()
    assert {line for line in lines if line.startswith("-")} <= {"-r requirements.in"}


@pytest.mark.usefixtures("untested_python")
def test_a_newer_python_is_warned_and_goes_on(monkeypatch, capsys):
    monkeypatch.setattr(start, "prepare", lambda *_: Path("python"))
    monkeypatch.setattr(start, "run", lambda *_: 7)
    assert start.main(["test"]) == 7
    warning = capsys.readouterr().err
    assert f"untested on Python 3.{sys.version_info[1]}." in warning
    assert "hashes are not checked" in warning


@pytest.mark.parametrize("name", [start.APP_REQUIREMENTS, start.TEST_REQUIREMENTS])
def test_lock_is_hashed_and_names_no_server(name: str) -> None:
    text = (start.ROOT / name).read_text(encoding="utf-8")
    assert "://" not in text
    assert "--hash=sha256:" not in start.without_hashes(text)
    packages = [line for line in text.splitlines() if line and line[0] not in " #-"]
    assert packages
    for line in packages:
        assert "==" in line
        assert line.endswith(" \\"), f"{line} has no hash"


@pytest.mark.parametrize(
    ("arguments", "value"),
    [
        ([], ""),
        (["--server.port", "9000"], "9000"),
        (["--server.headless", "true", "--server.port=9000"], "9000"),
        (["--server.port"], ""),
        (["--server.portable", "1"], ""),
    ],
)
def test_option(arguments: list[str], value: str) -> None:
    assert start.option(arguments, "--server.port") == value


@pytest.mark.parametrize(
    ("given", "composed"),
    [
        ([], [*SIDE_BY_SIDE]),
        (["-k", "storage"], [*SIDE_BY_SIDE, "-k", "storage"]),
        (["--slow", "-x"], [*SIDE_BY_SIDE, "-m", "slow and not release", "-x"]),
        (["-n0"], ["-n0"]),
        (["-n", "3", "--slow"], ["-m", "slow and not release", "-n", "3"]),
        (["--pdb"], ["--pdb"]),
    ],
)
def test_tests_run_side_by_side_unless_told_otherwise(
    given: list[str], composed: list[str]
) -> None:
    assert start.pytest_arguments(given) == ["-m", "pytest", *composed]


def test_a_port_that_is_named_is_kept() -> None:
    assert start.streamlit_arguments(["--server.port", "9000"], {})[2:4] == [
        "--server.port",
        "9000",
    ]
    named = {"STREAMLIT_SERVER_PORT": "9001"}
    assert start.streamlit_arguments([], named)[2:4] == ["--server.port", "9001"]


def test_a_port_in_use_is_passed_over(monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        taken = server.getsockname()[1]
        monkeypatch.setattr(start, "FIRST_PORT", taken)
        assert start.free_port() != taken


def test_a_folder_that_is_no_environment_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / "thesis.txt").write_text("years of work", encoding="utf-8")
    with pytest.raises(start.StartError, match="not a virtual environment"):
        start.make_venv(tmp_path, {})
    assert (tmp_path / "thesis.txt").is_file()


def test_the_environment_that_runs_is_not_cleared() -> None:
    with pytest.raises(start.StartError, match="deactivate"):
        start.make_venv(Path(sys.prefix), {})


def test_missing_ensurepip_is_explained(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("importlib.util.find_spec", lambda name: None)
    with pytest.raises(start.StartError, match="-venv"):
        start.make_venv(tmp_path / ".venv", {})
    assert not (tmp_path / ".venv").exists()


def test_status_of_the_child_is_passed_on() -> None:
    environ = start.child_environment(dict(os.environ))
    assert start.run([sys.executable, "-c", "raise SystemExit(7)"], environ) == 7
    assert start.run([sys.executable, "-c", "pass"], environ) == 0


@pytest.mark.usefixtures("tested_python")
def test_problem_is_one_sentence_on_stderr(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def fail(requirements: str, environ: dict[str, str]) -> Path:
        raise start.StartError(f"{requirements}: no.")

    monkeypatch.setattr(start, "prepare", fail)
    assert start.main(["test"]) == 1
    captured = capsys.readouterr()
    assert captured.err == "start.py: requirements-dev.txt: no.\n"
    assert captured.out == ""


def test_help_installs_nothing(capsys: pytest.CaptureFixture[str]) -> None:
    assert start.main(["--help"]) == 0
    assert "python start.py test" in capsys.readouterr().out


def test_builders_have_one_command_for_all_checks_and_one_for_what_is_generated() -> None:
    tests = start.pytest_arguments(["-x"])
    assert start.builder_commands(["-x"]) == [tests]
    assert [one[1] for one in start.builder_commands(["check", "-x"])] == [
        *("ruff", "ruff", "tools.check_layers", "mypy"),
        "pytest",
    ]
    assert start.builder_commands(["check", "-x"])[-1] == tests
    assert start.builder_commands([]) == [start.pytest_arguments(["-m", start.FIRST_RUN])]
    assert start.builder_commands(["check"])[-1] == start.pytest_arguments([])
    assert all((start.ROOT / one).exists() for one in start.TYPED)
    assert start.builder_commands(["refresh", "--check"]) == [["-m", "tools.docs", "--check"]]


@pytest.fixture
def offline(tmp_path, monkeypatch):
    """An environment with the app installed, and a pip that fails."""

    def fail(*_):
        raise start.StartError("no network")

    version = f"{sys.version_info[0]}.{sys.version_info[1]}"
    folder = tmp_path / ".venv"
    folder.mkdir()
    (folder / "pyvenv.cfg").touch()
    stamp = start.stamp_lines(start.ROOT, start.APP_REQUIREMENTS, version)
    (folder / start.STAMP).write_text(stamp[0], encoding="utf-8")
    monkeypatch.setattr(start, "probe", lambda *_: version)
    monkeypatch.setattr(start, "make_venv", lambda folder, _: folder.mkdir())
    monkeypatch.setattr(start, "install", fail)
    return {"ADVISOR_VENV": str(folder)}


def test_the_app_still_starts_after_the_tests_could_not_be_installed(offline, tmp_path):
    for _ in range(2):
        with pytest.raises(start.StartError, match="no network"):
            start.prepare(start.TEST_REQUIREMENTS, offline)
    assert start.prepare(start.APP_REQUIREMENTS, offline).is_relative_to(tmp_path)


def test_a_failed_rebuild_puts_the_old_environment_back(offline, tmp_path, monkeypatch):
    before = sorted(tmp_path.rglob("*"))
    monkeypatch.setattr(start, "probe", lambda *_: "3.9")
    with pytest.raises(start.StartError, match="no network"):
        start.prepare(start.APP_REQUIREMENTS, offline)
    assert sorted(tmp_path.rglob("*")) == before


@pytest.mark.usefixtures("tested_python")
def test_the_pip_of_the_environment_installs_and_checks_the_hashes(tmp_path, monkeypatch):
    commands = []
    monkeypatch.setattr(start, "ROOT", requirements_folder(tmp_path))
    monkeypatch.setattr("subprocess.call", lambda command, env: commands.append(command))
    start.install(tmp_path, Path("python"), start.APP_REQUIREMENTS, {})
    (command,) = commands
    assert command[:4] == ["python", "-m", "pip", "install"]
    assert "--require-hashes" in command


def test_x64_python_on_windows_on_arm_gets_every_package():
    assert windows_pins("ARM64") == windows_pins("AMD64")
    assert any(pin.startswith("pygraphviz==") for pin in windows_pins("ARM64"))


def test_a_path_too_long_for_windows_is_named_before_anything_is_installed(monkeypatch, tmp_path):
    folder = tmp_path / ("x" * 120)
    monkeypatch.setattr(start, "path_limit", lambda: start.WINDOWS_MAX_PATH)
    with pytest.raises(start.StartError, match=r"too long for Windows.*OneDrive.*ADVISOR_VENV"):
        start.prepare(start.APP_REQUIREMENTS, {"ADVISOR_VENV": str(folder)})
    assert not folder.exists()


def test_a_project_folder_may_have_114_characters_unless_long_paths_are_enabled():
    start.check_path_length(Path("x" * 114, ".venv"), start.WINDOWS_MAX_PATH)
    start.check_path_length(Path("x" * 200, ".venv"), None)
    with pytest.raises(start.StartError, match="121 characters"):
        start.check_path_length(Path("x" * 115, ".venv"), start.WINDOWS_MAX_PATH)


def test_the_longest_installed_path_is_the_one_that_the_starter_allows_for():
    paths = (str(path) for path in files("streamlit") if path.suffix != ".pyc")
    longest = len("/Lib/site-packages/") + max(map(len, paths))
    assert longest == start.LONGEST_INSTALLED_PATH
