"""``import --update``, ``--column``, ``--encoding``, ``--include`` and ``--list``."""

import random
from dataclasses import replace
from pathlib import Path

import pytest

from advise import main
from facts.design_file import load, parse, write
from facts.inventory.reading import read_text
from facts.inventory.to_design import to_design
from facts.inventory.updating import update_design_from_inventory
from facts.inventory.workloads import propose
from facts.sections.machines import Machine
from tests.support.long_proofs import thinned

HEAD = "VM,CPU,Memory (GB),OS,Site\n"
DESIGN = """# agreed with the customer
schema: 1
sites:
- {name: Head office, host_release: 2025, host_count: 3}
workloads:
- name: "Sales #1"
  site: Head office
  product: sql-server
  guest_system: 2022
  memory: 32
  # from the workshop
  tolerated: {outage: 5 min}  # contract
  overrides:
  - {decision: guest_layer, option: nothing, reason: budget, decided_by: architect}
  machines: |
    name,processors,memory_gb,disk_gb
    SQL01,4,32,500
- name: Intranet
  site: Head office
  product: sharepoint
  guest_system: 2022
  machines: |
    name,processors,memory_gb,disk_gb
    WEB01,2,8,100
    WEB#2,2,8,100
"""
NEWER = HEAD + "".join(
    f"{row},Win2022,Tokyo\n" for row in ("SQL01,4,64", "WEB01,2,8", "WEB03,2,8", "HR,2,4")
)
FILE = Path("design.yaml")


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)

    def command(content, *options, status=0, language="en"):
        Path("a.csv").write_bytes(content.encode() if isinstance(content, str) else content)
        capsys.readouterr()
        assert main(["import", "a.csv", "--lang", language, *options]) == status
        output = capsys.readouterr()
        return parse(output.out).design, output.err

    return command


def machines(design):
    return {vm.name: vm for workload in design.workloads for vm in workload.machines}


def designed(text):
    return to_design(propose(read_text(text)), "en")


@pytest.mark.slow
@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-16", "\r\n")])
def test_an_update_keeps_answers_overrides_signatures_and_comments(run, encoding, newline):
    FILE.write_text(DESIGN, encoding="utf-8")
    main(["sign", str(FILE), "--name", "1.0", "--date", "2026-12-22"])
    FILE.write_text(FILE.read_text(encoding="utf-8"), encoding=encoding, newline=newline)
    before, content = load(FILE).design, FILE.read_bytes()
    _, summary = run(NEWER, "--update", str(FILE))
    after = load(FILE).design
    assert (after.sites, after.signed, len(after.signed)) == (before.sites, before.signed, 1)
    sales, intranet, new = after.workloads
    assert sales.answers == {**before.workloads[0].answers, "memory": 64}
    assert sales.overrides == before.workloads[0].overrides != ()
    assert (sales.machines[0].memory_gb, sales.machines[0].disk_gb) == (64, 500)
    assert [vm.name for vm in intranet.machines] == ["WEB01", "WEB03"]
    assert (new.name, new.answers["site"]) == ("HR", "Head office")
    for line in ("Added: WEB03", "Added: HR", "Removed: WEB#2", "Memory (GB) 32 → 64"):
        assert line in summary
    text = FILE.read_bytes().decode(encoding)
    assert text.startswith("# agreed with the customer" + newline)
    assert f"  # from the workshop{newline}  tolerated: {{outage: 5 min}}  # contract" in text
    assert content in [path.read_bytes() for path in Path().iterdir()], "a backup"
    run(NEWER, "--update", str(FILE), language="ja")
    assert FILE.read_bytes().decode(encoding) == text


def test_the_design_stays_with_another_output_or_a_damaged_inventory(run):
    FILE.write_text(DESIGN, encoding="utf-8")
    run(NEWER, "--update", str(FILE), "-o", "new.yaml", language="ja")
    run(NEWER.replace("WEB01", '"WEB01'), "--update", str(FILE), status=2)
    assert FILE.read_text(encoding="utf-8") == DESIGN
    assert "HR" in machines(load(Path("new.yaml")).design)


def test_own_answers_and_sites_outside_the_inventory_stay():
    design = designed(HEAD + "A,2,8,,East\nB,2,8,,East\nC,2,8,,East\nD,2,8,,West")
    own = [replace(item, answers={**item.answers, "memory": 99}) for item in design.workloads[:2]]
    design = replace(design, workloads=(*own, *design.workloads[2:]))
    result = update_design_from_inventory(design, read_text(HEAD + "A,2,16,,East"), "en")
    assert {item.name: item.answers["memory"] for item in result.design.workloads} == {
        "A": 99,
        "B": 99,
        "D": 8,
    }
    assert {("differs", "memory"), ("emptied", "B"), ("dropped", "C"), ("untouched", "West")} <= {
        (change.kind, change.name) for change in result.changes
    }


def test_a_workload_that_another_depends_on_is_not_removed():
    design = designed(HEAD + "A,2,8,,\nB,2,8,,")
    first, second = design.workloads
    first = replace(first, answers={**first.answers, "depends_on": "B"})
    result = update_design_from_inventory(
        replace(design, workloads=(first, second)), read_text(HEAD + "A,2,8,,"), "en"
    )
    assert [(change.kind, change.name) for change in result.changes] == [
        ("removed", "B"),
        ("emptied", "B"),
    ]


def test_an_obstacle_stays_until_an_inventory_shows_that_it_is_gone():
    design = designed("VM,CPU,Snapshots\nA,2,3")
    for text, obstacles in (("VM,CPU\nA,2", ("snapshot",)), ("VM,CPU,Snapshots\nA,2,0", ())):
        assert (
            machines(update_design_from_inventory(design, read_text(text), "en").design)[
                "A"
            ].obstacles
            == obstacles
        )


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(15), 2))
def test_an_update_holds_exactly_the_new_machines_and_is_idempotent(seed):
    chance = random.Random(seed)
    options = ((2, 4), (8, 16), ("Win2019", "Win2022", "RHEL"), ("East", "West"))
    names = [f"{role}{number}" for role in ("SQL", "DC", "APP", "WEB") for number in range(12)]
    old, new = (
        HEAD
        + "\n".join(
            ",".join([name, *(str(chance.choice(values)) for values in options)])
            for name in chance.choices(names, k=40)
        )
        for _ in range(2)
    )
    inventory = read_text(new)
    design = update_design_from_inventory(designed(old), inventory, "en").design
    held = [vm for workload in design.workloads for vm in workload.machines]
    assert sorted(repr(replace(vm, pair="")) for vm in held) == sorted(
        repr(vm.as_design_machine) for vm in inventory.machines
    )
    assert parse(write(design)).design == design
    assert update_design_from_inventory(design, inventory, "en").design == design


def test_columns_by_heading_number_and_letter(run):
    text = "Kasten,Kerne,Speicher\nA,4,512\n"
    assert "2: Kerne" in run(text, status=2)[1]
    design, _ = run(text, "--column=name=kasten", "--column=cpu=2", "--column=a.csv!memory=C:MB")
    assert machines(design) == {"A": Machine("A", 4, 0.5)}
    design, _ = run("VM,CPU,RAM,Planned\nA,4,8,16", "--column=memory=Planned")
    assert machines(design) == {"A": Machine("A", 4, 16)}
    for wrong, hint in {
        "size=1": "processors",
        "name=9": "Kerne",
        "cpu=2": "name=",
        "x!name=1": "a.csv",
    }.items():
        assert hint in run(text, "--column", wrong, status=2)[1]


def test_a_named_encoding(run):
    content = "VM,CPU,RAM\n会計,2,8\n".encode("euc-jp")
    assert [*machines(run(content, "--encoding", "EUC-JP")[0])] == ["会計"]
    for wrong in ("utf-8", "base64", "klingon"):
        assert wrong in run(content, "--encoding", wrong, status=2)[1]


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_system_chooses_the_code_page_and_the_import_shows_a_name(run, monkeypatch, language):
    content = "VM,CPU,RAM,場所\nWEB,2,8,東京\n会計,2,8,東京\n".encode("cp932")
    monkeypatch.setenv("LC_ALL", "ja_JP.UTF-8")
    design, told = run(content, "--lang", language)
    assert {*machines(design)} == {"WEB", "会計"}
    assert all(word in told for word in ("Shift_JIS", "会計", "--encoding"))

    content = "VM,CPU,RAM\nZürich,2,8\n".encode("cp1252")
    monkeypatch.setenv("LC_ALL", "en_US.UTF-8")
    design, told = run(content, "--lang", language)
    assert {*machines(design)} == {"Zürich"}
    assert all(word in told for word in ("Windows-1252", "Zürich", "--encoding"))


def test_machines_left_out_are_listed_and_taken_back(run):
    templates = [f"T{number:02}" for number in range(30)]
    text = "VM,CPU,RAM,State,Template\nA,2,8,On,\nB,2,8,Off,\nvcsa,2,8,On,\n"
    text += "".join(f"{name},2,8,Off,True\n" for name in templates)
    listed = (f"{name} (row {row})" for row, name in enumerate(templates, 5))
    assert ", ".join(listed) in run(text, "--list")[1]
    assert len(machines(run(text, "--include", "template")[0])) == 32
    run(text, "--without-off", "--include=b", "--include=VCSA", "--include=T?9", "-o", str(FILE))
    assert {*machines(load(FILE).design)} == {"A", "B", "vcsa", "T09", "T19", "T29"}
    assert "added: 0, removed: 0" in run(text, "--update", str(FILE))[1]
    assert "no effect" in run(text, "--include", "nothing")[1]


def test_a_folder_stands_for_the_lists_in_it(tmp_path):
    for name, row in (
        ("a.csv", "A,2,8"),
        ("b.csv", "B,2,8"),
        ("~$a.csv", "C,2,8"),
        ("a.md", "D,2,8"),
    ):
        (tmp_path / name).write_text(f"VM,CPU,RAM\n{row}\n", encoding="utf-8")
    assert main(["import", str(tmp_path), "-o", str(tmp_path / "new.yaml")]) == 0
    assert [item.name for item in load(tmp_path / "new.yaml").design.workloads] == ["A", "B"]


def test_a_file_beyond_the_limit_is_refused_unread(tmp_path, capsys):
    with (tmp_path / "large.csv").open("wb") as file:
        file.truncate(50_000_001)
    assert main(["import", str(tmp_path / "large.csv"), "--lang", "en"]) == 2
    assert "at most 50 MB" in capsys.readouterr().err


def test_tiers_from_a_column_and_a_warning_about_another(tmp_path, capsys):
    source, design = tmp_path / "list.csv", tmp_path / "new.yaml"
    text = "VM,CPU,RAM,Disk,Archive (GB),Criticality\nAP1,2,8,50,900,Low\nAP2,2,8,50,,High\n"
    source.write_text(text, encoding="utf-8")
    assert (
        main(["import", str(source), "--tiers", "importance", "-o", str(design), "--lang", "en"])
        == 0
    )
    assert '--column "disk+=5"' in capsys.readouterr().err
    loaded = load(design).design
    assert [tier.name for tier in loaded.tiers] == ["High", "Low"]
    assert {item.name: item.answers["tier"] for item in loaded.workloads} == {
        "AP1": "Low",
        "AP2": "High",
    }
