"""The lists of packages keep the hashes of files that somebody can install."""

import pytest

from tools.lock_requirements import usable, useful, with_only


@pytest.mark.parametrize(
    ("wheel", "expected"),
    [
        ("one-1.0-py3-none-any.whl", True),
        ("one-1.0-py2.py3-none-any.whl", True),
        ("one-1.0-cp313-cp313-win_amd64.whl", True),
        ("one-1.0-cp39-abi3-macosx_11_0_arm64.whl", True),
        ("one-1.0-cp311-cp311-manylinux_2_17_aarch64.manylinux2014_aarch64.whl", True),
        ("one-1.0-cp312-cp312-win32.whl", False),
        ("one-1.0-cp312-cp312-win_arm64.whl", False),
        ("one-1.0-cp312-cp312-manylinux_2_17_s390x.whl", False),
        ("one-1.0-cp312-cp312-musllinux_1_2_x86_64.whl", False),
        ("one-1.0-cp310-cp310-win_amd64.whl", False),
        ("one-1.0-cp315-cp315-win_amd64.whl", True),
        ("one-1.0-cp316-cp316-win_amd64.whl", False),
    ],
)
def test_a_wheel_counts_where_the_advisor_runs(wheel: str, expected: bool) -> None:
    assert usable(wheel) is expected


def test_other_hashes_go_and_the_lines_stay_joined() -> None:
    names = {"aa": "one-1.0-cp312-cp312-win32.whl", "bb": "one-1.0-py3-none-any.whl"}
    wheels = [{"url": f"any/{name}", "hashes": {"sha256": key}} for key, name in names.items()]
    packages = [{"wheels": wheels, "sdist": {"hashes": {"sha256": "dd"}}}, {}]
    listed = "one==1.0 \\\n" + " \\\n".join(
        f"    --hash=sha256:{key}" for key in ("aa", "bb", "cc")
    )
    kept = with_only(
        useful({"packages": packages}), f"{listed}\ntwo==2.0 \\\n    --hash=sha256:dd\n"
    )
    assert kept == ("one==1.0 \\\n    --hash=sha256:bb\ntwo==2.0 \\\n    --hash=sha256:dd\n")
