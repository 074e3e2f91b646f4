"""The design file: there and back it is the same design; bad input is told, never raised."""

import unicodedata
from dataclasses import replace
from itertools import combinations
from pathlib import Path

import pytest
import yaml
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from facts.design import Design, Entity, Link, same_name
from facts.design_file import IncrementalWriter, load, parse, write
from facts.design_file_update import updated_file
from facts.hosts.memory import problem_if_vm_memory_exceeds_host
from facts.question_bank import NO_LIMIT, UNKNOWN, Question, Value, questions
from facts.sections.machines import HEADING, Machine
from facts.sections.overrides import Override
from facts.sections.signatures import Signature
from facts.tiers import add_tiers_named_but_undefined
from tests.support.inputs.bad_input import small
from tests.support.inputs.structured_answers import STRUCTURED
from tests.support.long_proofs import FULL
from tests.support.random_designs import random_design, without_contradicting_larger_hosts

EXAMPLES = sorted((Path(__file__).parents[2] / "examples").glob("*.yaml"))

AWKWARD_NAMES = [
    *("no", "yes", "null", "~", "1e3", "0x1F", "12:30", "2026-11-22", "true", "1_000", ".inf"),
    *(" leading", "trailing ", "  both  ", "a: b", "a #b", "# c", "- d", "? e", "[f]", "{g: h}"),
    *("'quoted'", '"quoted"', "it's", "\\n", "a\\b", "%TAG", "@at", "`tick`", "!tag", "&anchor"),
    *("*alias", "|", ">", "---", "...", "<<", "=", "カ\u3099", "が", "ｱｲｳ", "日本", "🏥", "👩‍⚕️"),
    *("a\u00a0b", "a\u2028b", "a\u2029b", "\ufeffbom", "a\u200bb", "\u202ertl", "-", ":", ",", "'"),
    *(
        "x" * 100,
        "a  b",
        "a :b",
        "key:",
        "\u3000全角空白",
        "e\u0301",
        "\uffff",
        "\U0001f1ef\U0001f1f5",
    ),
]


def acceptable(text: str) -> bool:
    """Whether a text may be a name, said independently of the loader."""
    if not text.strip() or len(text) > 100:
        return False
    return not any(unicodedata.category(one) in ("Cc", "Cs") for one in text)


NAMES = st.one_of(st.sampled_from(AWKWARD_NAMES), st.text(min_size=1, max_size=100)).filter(
    lambda text: acceptable(text) and same_name(text) not in ("none", "unknown")
)
TEXTS = st.one_of(
    st.sampled_from(AWKWARD_NAMES),
    st.text(st.characters(exclude_categories=("Cc", "Cs")), max_size=200),
)


def values(question: Question, sites: list[str]) -> st.SearchStrategy[Value]:
    """Every value an answer to a question may have in a design."""
    choices: list[st.SearchStrategy[Value]] = []
    if question.may_be_unknown:
        choices.append(st.just(UNKNOWN))
    if question.kind == "word":
        choices.append(st.sampled_from(list(question.words)))
    elif question.kind == "count":
        choices.append(st.integers(question.least, min(question.most, 999_999)))
        choices += [st.just(NO_LIMIT)] if question.words else []
    elif question.kind == "duration":
        units = st.sampled_from([1, 60, 3600, 86_400])
        choices.append(
            st.builds(lambda amount, unit: amount * unit, st.integers(question.least, 3650), units)
        )
        choices.append(st.just(NO_LIMIT))
    elif question.kind == "date":
        choices.append(st.dates().map(str))
        choices.append(st.just(""))
    elif question.kind == "site":
        choices.append(st.sampled_from([*sites, *question.words]))
    elif question.id in STRUCTURED:
        choices.append(st.just(STRUCTURED[question.id]))
    else:
        choices.append(NAMES if question.id == "tier" else TEXTS)
    return st.one_of(*choices)


FIGURES = st.none() | st.integers(0, 999_999).map(lambda thousandths: thousandths / 1000)
MACHINES = st.lists(
    st.builds(Machine, NAMES, st.none() | st.integers(0, 2048), FIGURES, FIGURES), max_size=3
)


@st.composite
def answers(draw: st.DrawFn, entity: str, sites: list[str]) -> dict[str, Value]:
    given_answers: dict[str, Value] = {}
    for question in questions(entity):
        if question.required or draw(st.booleans()):
            given_answers[question.id] = draw(values(question, sites))
    if given_answers.get("second_copy.site") == given_answers.get("site"):
        given_answers.pop("second_copy.site", None)
    given_answers.pop("depends_on", None)  # arbitrary text would name no workload
    if problem_if_vm_memory_exceeds_host(Entity("", given_answers)):  # no valid design has that
        del given_answers["host_memory"]
    return without_contradicting_larger_hosts(given_answers)


SAID = TEXTS.filter(lambda text: bool(text.strip()))
OVERRIDES = st.lists(
    st.builds(Override, SAID, SAID, SAID, SAID, st.dates().map(str) | st.just(""), TEXTS, TEXTS),
    max_size=2,
    unique_by=lambda one: one.decision,
).map(tuple)
ADVISED = st.tuples(NAMES, st.sampled_from(["fc-san suitable", "critical"]))
SIGNED = st.builds(
    Signature,
    NAMES,
    st.dates().map(str),
    st.lists(ADVISED, min_size=1, max_size=3).map(tuple),
    st.just(write(random_design(1))),
)


@st.composite
def designs(draw: st.DrawFn) -> Design:
    sites = draw(st.lists(NAMES, min_size=1, max_size=3, unique_by=same_name))
    workloads = draw(st.lists(NAMES, max_size=3, unique_by=same_name))
    ends = (
        draw(st.lists(st.sampled_from([*combinations(sites, 2)]), unique=True)) if sites[1:] else []
    )
    design = Design(
        answers=draw(answers("design", sites)),
        sites=tuple(
            Entity(name, draw(answers("site", sites)), overrides=draw(OVERRIDES)) for name in sites
        ),
        links=tuple(Link(pair, draw(answers("link", sites))) for pair in ends),
        workloads=tuple(
            Entity(name, draw(answers("workload", sites)), tuple(draw(MACHINES)), draw(OVERRIDES))
            for name in workloads
        ),
        signed=tuple(draw(st.lists(SIGNED, max_size=2))),
    )
    return add_tiers_named_but_undefined(design)


@pytest.mark.release
@settings(max_examples=500 if FULL else 35, deadline=None, suppress_health_check=list(HealthCheck))
@given(designs())
def test_written_and_read_back_it_is_the_same_design(design: Design) -> None:
    text = write(design)
    loaded = parse(text)
    assert loaded.problems == ()
    assert loaded.design == design
    assert parse(text.encode("utf-8")).design == design
    assert loaded.design is not None
    assert write(loaded.design) == text
    writer = IncrementalWriter()
    writer.write(
        replace(
            design,
            workloads=(*design.workloads[1:], *(Entity(one.name) for one in design.workloads[:1])),
        )
    )
    assert writer.write(design) == text


@pytest.mark.slow
@pytest.mark.parametrize("name", AWKWARD_NAMES)
def test_awkward_names_survive(name: str) -> None:
    site = Entity(name, {"host_release": "2022", "host_count": 2})
    workload = Entity(name, {"site": name, "product": "other"})
    design = Design({"project": name}, sites=(site,), workloads=(workload,))
    assert parse(write(design)).design == design


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(20))
def test_random_designs_survive(seed: int) -> None:
    design = random_design(seed)
    assert parse(write(design)).design == design


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_examples_survive(path: Path) -> None:
    loaded = load(path)
    assert loaded.problems == ()
    assert loaded.design is not None
    assert parse(write(loaded.design)) == loaded


def test_the_architects_order_is_kept() -> None:
    design = random_design(4, workloads=3)
    backwards = Design(design.answers, design.sites[::-1], design.links, design.workloads[::-1])
    read = parse(write(backwards)).design
    assert read is not None
    assert [one.name for one in read.workloads] == [one.name for one in backwards.workloads]
    assert [one.name for one in read.sites] == [one.name for one in backwards.sites]


@pytest.mark.parametrize(
    ("written", "meant"),
    [("2022", "2022"), ('"2022"', "2022"), ("'2022'", "2022"), ("unknown", "unknown")],
)
def test_quotes_mean_nothing(written: str, meant: str) -> None:
    read = parse(small(host_release=written)).design
    assert read is not None
    assert read.sites[0].answers["host_release"] == meant


def test_the_small_design_is_a_good_one() -> None:
    assert parse(small()).problems == ()
    assert parse("\ufeff".encode() + small().encode()).problems == ()
    assert parse(small().replace("\n", "\r\n")).design == parse(small()).design


@pytest.mark.slow
def test_a_file_is_written_the_same_with_and_without_libyaml(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Every character, in each place where YAML treats characters differently."""
    told = [*AWKWARD_NAMES, *(one.format(chr(code)) for one in PLACES for code in SOME_CODES)]
    designs = [
        *(random_design(seed, workloads=3) for seed in range(30)),
        *(
            Design(sites=(Entity(name),), workloads=(Entity(f"{name}.", {"site": name}),))
            for name in told
        ),
    ]
    written = [write(one) for one in designs]
    monkeypatch.setattr("facts.files.yaml_writing._FAST_DUMPER", yaml.BaseDumper)
    for design, text in zip(designs, written, strict=True):
        assert write(design) == text, design


PLACES = ("{}", "a{}b", "{} b", "a {}", "a: {}", "- {}", "'{}'", '"{}', "#{}")
SOME_CODES = [
    *(code for code in range(0x20, 0x3100) if code < 0x180 or code % 23 == 0),
    *(0x2028, 0x2029, 0x3042, 0x6F22, 0xD7FF, 0xE000, 0xFEFF, 0xFF21, 0xFFFD),
    *(0x10000, 0x1F600, 0x2000B, 0x10FFFD),
]


def test_a_fault_in_the_table_of_machines_is_told_with_its_line() -> None:
    table = f"    machines: |\n      {HEADING}\n      SQL01,8,64,550\n      "
    faults = {
        "SQL02,8,64 GB,": ("machines-figure", 13),
        "SQL02,8,64": ("machines-cells", 13),
        "S" * 140_000 + ",8,64,": ("machines-cells", 13),
        ",8,64,": ("blank-name", 13),
        '"SQL\tA",8,64,': ("control-character", 13),
    }
    for line, (code, place) in faults.items():
        (problem,) = parse(small(more=f"{table}{line}\n")).problems
        assert (problem.code, problem.line) == (code, place), line
    (problem,) = parse(small(more="    machines: |\n      VM,CPUs\n      A,1\n")).problems
    assert (problem.code, problem.line) == ("machines-heading", 11)


@pytest.mark.slow
def test_machines_of_an_estate_fit_and_no_more() -> None:
    many = tuple(Machine(f"TYO-APPLICATION-{number:05}", 4, 16, 100) for number in range(20_001))
    site = Entity("A", {"host_release": "2022", "host_count": 16})
    answers = {"site": "A", "product": "other"}
    halves = (Entity("V", answers, many[:10_000]), Entity("W", answers, many[10_000:-1]))
    design = Design(sites=(site,), workloads=halves)
    assert parse(write(design)).design == design
    beyond = Design(sites=(site,), workloads=(halves[0], Entity("W", answers, many[10_000:])))
    assert [one.code for one in parse(write(beyond)).problems] == ["too-many-entries"]


SIGNATURE = Signature(
    "1.0, A. Architect", "2026-12-01", (("platform/site:Main", "host-cluster recommended"),), "x"
)


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
def test_a_signature_is_added_at_the_end_and_leaves_the_file_as_it_was(line_break: str) -> None:
    """What people wrote beside their answers stays, so that Git shows the signature alone."""
    content = f"# ours\n{small(host_count='2  # two')}".replace("\n", line_break).encode()
    design = parse(content).design
    assert design is not None
    once = replace(design, signed=(SIGNATURE,))
    signed = updated_file(content, once)
    assert signed.startswith(content)
    assert parse(signed).design == once
    again = updated_file(signed, replace(design, signed=(SIGNATURE, SIGNATURE)))
    assert again.startswith(signed)
    assert again.count(b"signed:") == 1


def test_a_signature_is_added_to_an_empty_list_at_the_top() -> None:
    content = ("signed: []\n" + small()).encode("utf-16")
    design = parse(content).design
    assert design is not None
    once = replace(design, signed=(SIGNATURE,))
    assert parse(updated_file(content, once)).design == once


def test_what_is_wrong_with_a_signature_is_told_with_its_place() -> None:
    text = small(more="signed:\n  - {name: A, date: soon, advised: fc-san, designs: x}\n")
    found = {(one.code, one.line, one.column) for one in parse(text).problems}
    assert found == {
        ("unknown-key", 11, 44),
        ("missing", 11, 5),
        ("date", 11, 21),
        ("advised", 11, 36),
    }


def test_an_override_needs_a_reason_and_a_name_behind_it() -> None:
    told = "{decision: platform, option: standalone, reason: small, decided_by: ' ', untill: x}"
    text = small(host_count=f"2\n    overrides: [{told}]")
    found = {(one.code, one.line, one.expected) for one in parse(text).problems}
    assert found == {("missing", 6, "decided_by"), ("unknown-key", 6, "until")}
    mended = parse(text.replace("' '", "Abe").replace("untill: x", "until: 2027/6/30")).design
    assert mended is not None
    expected = Override("platform", "standalone", "small", "Abe", "2027-06-30")
    assert mended.site("A").overrides == (expected,)


def test_who_uses_neither_signatures_nor_overrides_finds_neither_key_in_the_file() -> None:
    text = write(random_design(3))
    assert text.startswith("schema: 2\n")
    assert not {"signed", "overrides"} & {
        line.strip(" -").partition(":")[0] for line in text.split("\n")
    }


@pytest.mark.parametrize("name", ["none", "Unknown"])
def test_no_site_is_called_like_an_answer(name: str) -> None:
    loaded = parse(f"schema: 1\nsites: [{{name: {name}, host_release: 2022}}]")
    assert "reserved-name" in [one.code for one in loaded.problems]


def test_a_misspelt_unknown_is_recognised() -> None:
    loaded = parse("schema: 1\nsites: [{name: A, host_release: unknwon}]")
    assert [one.nearest for one in loaded.problems] == ["unknown"]


def test_an_emoji_in_any_column_of_the_machines_is_written_as_it_is() -> None:
    workload = Entity("APP", machines=(Machine("APP01", cluster="Lab 🧪"),))
    assert "    APP01,,,,Lab 🧪\n" in write(Design(workloads=(workload,)))


def test_true_and_false_are_read_as_yes_and_no() -> None:
    text = "schema: 1\nsites: [{name: S, host_release: 2025, vmm: true, witness: {azure: False}}]"
    design = parse(text).design
    assert design is not None
    answers = design.sites[0].answers
    assert (answers["vmm"], answers["witness.azure"]) == ("yes", "no")
