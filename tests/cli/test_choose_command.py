"""`choose` lists the rows and records one choice. What it refuses leaves the file alone."""

from pathlib import Path

import pytest

from advise import main
from facts.design_file import load, write
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.log.replies import listed_decisions
from tests.support.jobs.existing_cluster import EXISTING_CLUSTER, MEMORY

DESIGN = Path("d.yaml")
UNUSABLE = 2


@pytest.fixture(autouse=True)
def existing_cluster(run):
    DESIGN.write_bytes(EXISTING_CLUSTER.encode())


def files():
    return {path: path.read_bytes() for path in Path().iterdir()}


def memory(path=DESIGN):
    """Today's memory of a host, and the one that the design is assessed with."""
    (site,) = load(path).design.sites
    assessed = site.answers["host_installed_memory"]
    return site.today.get("host_installed_memory", assessed), assessed


def choice_ids(block):
    return [line.split()[0] for line in block.splitlines() if line.startswith("    ")]


def refused(run, line):
    before = files()
    status, output, errors = run(line)
    assert (status, output) == (UNUSABLE, "")
    assert files() == before
    return errors


@pytest.mark.slow
def test_the_list_has_every_row_with_its_choices_and_writes_nothing(run):
    before = files()
    status, output, _ = run("choose d.yaml")
    blocks = output.split("\n\n")
    assert [block.partition(":")[0] for block in blocks] == [f"No. {n}" for n in range(1, 8)]
    assert choice_ids(blocks[MEMORY - 1]) == ["cure", "cure-2", "accept"]
    assert "Recommended: Increase the memory" in blocks[MEMORY - 1]
    assert status == 1
    assert files() == before


@pytest.mark.slow
def test_work_is_agreed_done_taken_back_and_withdrawn(run):
    _, output, _ = run("choose d.yaml 2 cure --remark Approved")
    assert "The choice is recorded in d.yaml." in output
    assert "Agreed, not yet done. “Approved”" in output
    assert choice_ids(output) == ["cure", "cure-2", "accept", "done", "withdraw"]
    assert memory() == (96, 192)

    assert "Done. “Approved”" in run("choose d.yaml 2 done")[1]
    assert memory() == (192, 192)
    assert "Its choices are: cure, not-done" in refused(run, "choose d.yaml 2 withdraw")

    assert "not yet done" in run("choose d.yaml 2 not-done")[1]
    assert memory() == (96, 192)

    assert "No. 2: Memory at Main" in run("choose d.yaml 2 withdraw")[1]
    assert memory() == (96, 96)
    assert "Approved" not in DESIGN.read_text(encoding="utf-8")


@pytest.mark.slow
def test_a_change_of_mind_replaces_the_settings_and_the_remark(run):
    run("choose d.yaml 2 cure --remark Approved")
    _, output, _ = run("choose d.yaml 2 cure-2")
    assert "Chosen: Increase the number of hosts from 2 to 4." in output
    assert "Approved" not in output
    assert memory() == (96, 96)
    assert load(DESIGN).design.sites[0].answers["host_count"] == 4


@pytest.mark.slow
def test_the_command_saves_what_the_function_returns_and_keeps_the_old_file(run):
    design = load(DESIGN).design
    (row,) = (row for row in listed_decisions(assess(design).advice) if row.number == MEMORY)
    status, _, _ = run("choose d.yaml ２ ａｃｃｅｐｔ --remark Later")
    assert status == 1, "the requirements are still not met"
    assert write(load(DESIGN).design) == write(choose(design, row.id, "accept", remark="Later"))
    assert EXISTING_CLUSTER.encode() in files().values()


@pytest.mark.slow
def test_another_output_leaves_the_design_alone(run):
    run("choose d.yaml 2 cure -o agreed.yaml")
    assert DESIGN.read_bytes() == EXISTING_CLUSTER.encode()
    assert memory(Path("agreed.yaml")) == (96, 192)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        ("2", "give both the number and the choice"),
        ("--remark Later", "give both the number and the choice"),
        (f"2 cure --remark {'x' * 1001}", "A remark may have at most"),
        ("2 cure --remark a\x07b", "no control characters"),
        ("8 cure", "The numbers are: 1, 2, 3, 4, 5, 6, 7"),
        ("cure 2", "There is no decision “cure”"),
        ("2 buy", "Its choices are: cure, cure-2, accept"),
        ("2 done", "No. 2 has no choice “done”"),
        ("2 withdraw", "No. 2 has no choice “withdraw”"),
        ("3 answer", "entering these values in the design: volume_gb"),
        ("-o list.yaml", "give both the number and the choice"),
        ("2 cure -o agreed.md", "Use -o agreed.yaml instead"),
        ("2 cure --as-of soon", "--as-of"),
        ("2 cure -o nowhere/d.yaml", "nowhere"),
    ],
    ids=range(14),
)
def test_bad_input_is_named_and_changes_nothing(run, arguments, told):
    Path("nowhere").write_bytes(b"a file, not a folder")
    assert told in refused(run, f"choose d.yaml {arguments}")


@pytest.mark.slow
def test_an_option_that_no_longer_fits_does_not_withdraw_the_decision(run):
    run("choose d.yaml 2 accept")
    design = load(DESIGN).design
    (entry,) = (entry for entry in design.own_words.log if entry.number == MEMORY)
    text = write(design).replace(entry.offered["cure"], "0" * len(entry.offered["cure"]))
    DESIGN.write_bytes(text.encode())
    assert "Nothing was changed" in refused(run, "choose d.yaml 2 cure")


def test_a_damaged_log_is_refused_by_name(run):
    DESIGN.write_bytes(f"{EXISTING_CLUSTER}log: [{{id: a, number: 1, outcome: maybe}}]\n".encode())
    assert "maybe" in refused(run, "choose d.yaml 1 cure")


@pytest.mark.slow
def test_stored_words_and_arguments_cannot_steer_the_terminal(run, capsys):
    run("choose d.yaml 2 cure")
    design = load(DESIGN).design
    text = write(design).replace("Memory at Main", "Memory\u202e at Main")
    DESIGN.write_bytes(text.encode())
    main(["choose", "d.yaml", "2", "cure", "--remark", "a\u202eb"])
    main(["choose", "d.yaml", "2", "\x1b[31m"])
    printed = "".join(capsys.readouterr())
    assert printed.count("202E") == 2
    assert not {"\u202e", "\x1b"} & {*printed}


COMMENTED = """\
# Figures from the site visit.
schema: 2
as_of: 2027-01-10
sites:
  - name: Main
    standing: true
    host_release: 2025
    host_count: 2
    host_cores: 16
    host_installed_memory: 128   # all slots are full
    volume_gb: 8 TB
    shared_storage: {iscsi: yes}
    wishes: {witness: disk, network_pattern: converged}
    networks: {iscsi-host: {redundancy: mpio}}
    local_controller: outside
    offsite: {backup: yes}
workloads:
  # 業務サーバー
  - {name: App, site: Main, product: other, processors: 4, memory: 16GB, instances: 8, disk_gb: 300}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("encoding", "choices"),
    [("utf-8", ["cure", "done", "not-done", "withdraw"]), ("cp932", ["accept", "cure-2"])],
)
def test_every_kind_of_choice_keeps_comments_and_spellings(run, encoding, choices):
    DESIGN.write_bytes(COMMENTED.encode(encoding))
    source = DESIGN
    for choice in choices:
        target = Path(f"{choice}.yaml")
        _, _, errors = run(f"choose {source} 1 {choice} -o {target}")
        assert "anew" not in errors
        lines = target.read_bytes().decode(encoding).splitlines()
        changed = [line for line in COMMENTED.splitlines() if line not in lines]
        assert len(changed) == (choice == "done")
        assert any(line.endswith("   # all slots are full") for line in lines)
        assert (memory(target)[0] > 128) == (choice == "done")
        source = target
    assert DESIGN.read_bytes() == COMMENTED.encode(encoding)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "language", "told"),
    [("check", "en", "names the site Leeds"), ("json", "ja", "サイト Leeds は設計に存在しない")],
)
def test_a_fault_in_the_log_is_told_with_its_line(run, command, language, told):
    row = "- {id: a, number: 1, about: {matter: memory, sites: [Leeds]}}"
    DESIGN.write_bytes(f"{COMMENTED}log:\n{row}\n".encode())
    status, output, errors = run(f"{command} d.yaml --lang {language}")
    (line,) = (
        line for line in (output if command == "check" else errors).split("\n") if told in line
    )
    assert "21" in line
    assert status != UNUSABLE
