"""The command ``knowledge``."""

import json
from pathlib import Path

import pytest

from cli.main import main
from knowledge.guidance import guidance

EXAMPLE = str(Path(__file__).parents[2] / "examples/reference-design-2022.yaml")
RECORD = "exchange-replica-not-supported"


def output(capsys, *arguments, language="en"):
    assert main(["knowledge", *arguments, "--lang", language]) == 0
    return capsys.readouterr().out


@pytest.mark.parametrize("language", ["en", "ja"])
def test_without_words_it_prints_four_tables(capsys, language):
    assert output(capsys, language=language).count("\n| --- ") == 4


@pytest.mark.slow
def test_a_record_has_states_only_with_a_design(capsys):
    plain = output(capsys, "Exchange", "Replica")
    assert "- If the product is Microsoft Exchange Server" in plain
    assert "Fired" not in plain
    assert "**Fired** MAIL\n" in output(capsys, RECORD, "--design", EXAMPLE)


def test_json_says_for_whom_a_rule_fired(capsys):
    record = json.loads(output(capsys, RECORD, "--design", EXAMPLE, "--json"))["records"][0]
    fired, other = record["rules"][0]["states"]
    assert (record["id"], fired["state"], fired["for"]) == (RECORD, "fired", ["MAIL"])
    assert other["state"] == "not-fired"
    assert "Exchange" in other["failing"]


@pytest.mark.release
def test_json_without_words_has_the_tables_and_every_record(capsys):
    data = json.loads(output(capsys, "--json", language="ja"))
    assert sorted(record["id"] for record in data["records"]) == sorted(guidance())
    assert all(data["tables"][name] for name in ("methods", "storage", "networks", "combining"))


def test_words_are_not_file_patterns(capsys, tmp_path, monkeypatch):
    (tmp_path / "replica-notes.txt").touch()
    monkeypatch.chdir(tmp_path)
    assert RECORD in output(capsys, "exchange", "replica*")


@pytest.mark.parametrize("option", ["--topic", "--product", "--design"])
def test_a_wrong_value_is_named(capsys, option):
    assert main(["knowledge", option, "nonesuch"]) == 2
    assert "nonesuch" in capsys.readouterr().err
