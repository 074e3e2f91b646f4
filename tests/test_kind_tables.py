"""A kind of second copy or of host storage is one entry, and has no defaults."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from facts.kinds.copy_kinds import parse_copy_kinds
from facts.kinds.storage_kinds import parse_storage_kinds
from knowledge.guidance import figure
from tests.support.invented_kinds import COPY, ENTRIES, STORAGE

TABLES = [
    (parse_copy_kinds, ENTRIES["copy_kinds.yaml"][COPY]),
    (parse_storage_kinds, ENTRIES["storage_kinds.yaml"][STORAGE]),
]


@pytest.mark.parametrize(("parse", "entry"), TABLES)
def test_every_key_is_required(parse, entry):
    assert list(parse({"new": entry})) == ["new"]
    for missing in entry:
        with pytest.raises(ValueError, match=f"kind new: missing {missing}"):
            parse({"new": {key: value for key, value in entry.items() if key != missing}})


def test_a_lag_without_its_record_is_refused():
    entry = ENTRIES["copy_kinds.yaml"][COPY] | {"lag": {"by": "range", "record": None}}
    with pytest.raises(ValueError, match="kind new: a lag has a record"):
        parse_copy_kinds({"new": entry})


@pytest.mark.sweep
def test_invented_kinds_pass_through_every_output_with_their_own_figures():
    command = [sys.executable, "-m", "tests.support.invented_kinds"]
    run = subprocess.run(command, cwd=Path(__file__).parents[1], capture_output=True, check=False)
    assert run.returncode == 0, run.stderr.decode(errors="replace")
    outputs = json.loads(run.stdout)
    lag = [figure("file-copies-lag-up-to-a-day", key) for key in ("shortest_s", "longest_s")]
    assert outputs["losses"] == [["not-met", lag]]
    for name in ("report", "japanese", "picture"):
        assert "Acme Courier" in outputs[name], name
        assert "Acme Shelf" in outputs[name], name
    assert "Acme Courier" in outputs["methods"]
    assert f'"{COPY}"' in outputs["assessment"]
    expected = {f"storage-system/{STORAGE}", "hba-port/sas", "replication-software"}
    assert expected <= set(outputs["order"])
