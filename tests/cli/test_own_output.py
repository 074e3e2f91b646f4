"""``-o`` keeps a copy of whatever may be somebody's work, and of nothing else."""

from dataclasses import replace
from pathlib import Path

import pytest

from cli import own_output
from cli.commands import COMMANDS
from cli.model import CommandOutput


@pytest.fixture(autouse=True)
def cache(tmp_path_factory, monkeypatch):
    folder = tmp_path_factory.mktemp("cache")
    monkeypatch.setattr(own_output, "yaml_cache_path", lambda: folder / "yaml")
    return folder / "written"


def copies():
    return {path.read_bytes() for path in Path().glob("*.bak")}


def add_machine(name):
    with Path("vms.csv").open("ab") as file:
        file.write(f"{name},2,8\n".encode())


@pytest.mark.slow
@pytest.mark.parametrize("verb", COMMANDS)
def test_every_verb_copies_foreign_and_edited_files_only(run, monkeypatch, verb):
    results = map(CommandOutput, "123")
    stub = replace(COMMANDS[verb], run=lambda _: next(results), operands=())
    monkeypatch.setitem(COMMANDS, verb, stub)
    Path("out").write_bytes(b"foreign")
    assert "kept as out.bak" in run(f"{verb} -o out")[2]
    run(f"{verb} -o ./out")
    Path("out").write_bytes(b"2, edited")
    assert "kept as out.2.bak" in run(f"{verb} -o out")[2]
    assert (copies(), Path("out").read_bytes()) == ({b"foreign", b"2, edited"}, b"3")


@pytest.mark.release
@pytest.mark.parametrize("verb", ["report", "word", "assess", "order"])
def test_the_documents_of_a_changed_design_leave_no_copies(run, verb):
    run(f"{verb} d.yaml -o out")
    first = Path("out").read_bytes()
    Path("d.yaml").write_bytes(Path("d.yaml").read_bytes().replace(b"16", b"512"))
    run(f"{verb} d.yaml -o out")
    assert Path("out").read_bytes() != first
    assert not copies()


def test_only_a_new_import_replaces_an_imported_design_without_a_copy(run):
    run("import vms.csv -o new.txt")
    add_machine("WEB")
    run("import vms.csv -o new.txt")
    assert not copies()
    imported = Path("new.txt").read_bytes()
    run("schema -o new.txt")
    assert copies() == {imported}


def test_an_updated_design_is_the_users_work(run):
    run("import vms.csv --update d.yaml -o new.yaml")
    run("import vms.csv --update d.yaml -o new.yaml")
    assert not copies()
    updated = Path("new.yaml").read_bytes()
    run("import vms.csv -o new.yaml")
    assert copies() == {updated}


@pytest.mark.slow
def test_a_signature_is_not_lost_to_the_next_one(run):
    run("sign d.yaml --name v1 -o signed.yaml")
    first = Path("signed.yaml").read_bytes()
    run("sign d.yaml --name v2 -o signed.yaml")
    assert copies() == {first}


def test_without_a_cache_folder_a_file_is_copied_if_it_changes(run, cache):
    cache.touch()
    for _ in range(2):
        assert run("import vms.csv -o new.yaml")[0] == 0
    assert not copies()
    add_machine("WEB")
    run("import vms.csv -o new.yaml")
    assert len(copies()) == 1


def test_the_checksums_do_not_pile_up(cache, monkeypatch):
    monkeypatch.setattr(own_output, "MAX_REMEMBERED", 4)
    for name in "abcdefghi":
        own_output.remember_output(Path(name), "report", b"")
    assert 0 < len(list(cache.iterdir())) <= 4
