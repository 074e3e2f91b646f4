"""The benchmark measures what it says; how long things take is not asserted anywhere."""

import json
import os
import sys
from dataclasses import replace
from pathlib import Path

import pytest
from streamlit.testing.v1 import AppTest

from benchmarks import browser, estates, inquiry
from benchmarks.figures import Figure, median_figure, put, ratio_figure
from benchmarks.harness import bare_app, clicked_designs
from benchmarks.harness.clicks import Compared, Series, percentile
from benchmarks.harness.crowd import at_once
from benchmarks.harness.pages import Click
from benchmarks.harness.turns import in_turns
from benchmarks.inference import forget, in_a_process_of_its_own, runs
from benchmarks.starts import Starts
from facts.design import Design, Entity
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.rule_base import reasoners_by_stage

pytestmark = pytest.mark.slow


def runs_for(design: Design) -> int:
    forget()
    advise(design, estates.AS_OF)
    return runs()


@pytest.mark.release
@pytest.mark.parametrize("case", ["plain", "distinct", "alike", "changed"])
def test_a_small_case_is_measured_in_its_own_process(case: str) -> None:
    found = in_a_process_of_its_own(case, 3, 2)
    assert len(found.milliseconds) == 2
    assert all(one > 0 for one in found.milliseconds)
    assert found.runs > 0
    assert (found.differing is not None) == (case == "plain")


@pytest.mark.release
def test_no_stage_sees_two_distinct_workloads_alike() -> None:
    design = estates.distinct(60)
    seen = [key for one in design.workloads for key in estates.seen_by_the_rules(design, one.name)]
    stages = sum(stage.subject == "workload" for stage in reasoners_by_stage())
    assert len(seen) == len(set(seen)) == 60 * stages
    # the sites are the same, so a larger estate only adds workloads
    assert estates.distinct(80).workloads[:60] == design.workloads


def test_every_distinct_workload_is_a_profile_and_alike_ones_are_few() -> None:
    assert len(advise(estates.distinct(30), estates.AS_OF).profiles) == 30
    profiles = advise(estates.alike(60, 5), estates.AS_OF).profiles
    assert [len(names) for names in profiles] == [12] * 5


@pytest.mark.release
def test_runs_grow_with_profiles_and_not_with_workloads() -> None:
    stages = sum(stage.subject == "workload" for stage in reasoners_by_stage())
    # From ten on: the first workloads also change what the stages of their sites read.
    ten, twenty, thirty = (runs_for(estates.distinct(count)) for count in (10, 20, 30))
    # a stage runs once for two of them where both let the same rules through
    assert 5 * stages < thirty - twenty <= 10 * stages
    assert 5 * stages < twenty - ten <= 10 * stages
    assert runs_for(estates.alike(10, 10)) == ten
    assert runs_for(estates.alike(100, 10)) == ten


def test_one_changed_answer_runs_no_more_than_what_reads_it() -> None:
    design = estates.distinct(20)
    first = runs_for(design)
    changed = estates.with_another_answer(design, 7)
    advise(changed, estates.AS_OF)
    stages = len(reasoners_by_stage())
    assert 0 < runs() - first <= stages + 4  # the other sites' copies are judged at most once more
    again = runs()
    advise(changed, estates.AS_OF)
    assert runs() == again


def test_a_figure_says_whether_its_target_is_met() -> None:
    assert Figure("a", 1.1, " s", 1.1).cells() == ["a", "1.10 s", "1.10 s, met"]
    assert Figure("a", 1200.4, " ms", 1000).cells() == ["a", "1,200 ms", "1,000 ms, **not met**"]
    assert Figure("a", None, " MB", 150).cells() == ["a", "not measured here", "150 MB, open"]
    assert Figure("a", 3).cells() == ["a", "3", ""]


def test_a_ratio_stands_beside_the_medians_that_it_comes_from() -> None:
    assert ratio_figure("a", [(1, 9), (2, 8), (30, 7)], most=0.2).cells() == [
        "a ÷ 1.12",
        "0.25 times (2 s ÷ 8 s, 3 rounds)",
        "0.20 times, **not met**",
    ]


def test_a_median_names_its_rounds() -> None:
    assert median_figure("a", [1, 30, 2]).cells() == ["a", "2 s (3 rounds)", ""]


def test_each_part_replaces_its_own_rows(tmp_path: Path) -> None:
    file = tmp_path / "figures.md"
    put("engine", [Figure("a", 1), Figure("b", 2)], file)
    put("commands", [Figure("c", 3)], file)
    put("engine", [Figure("a", 4)], file)
    text = file.read_text("utf-8")
    rows = [line.split(" | ")[:2] for line in text.splitlines() if line.endswith("` |")]
    assert rows == [["| c", "3"], ["| a", "4"]]
    assert text.index("## Commands") < text.index("| c") < text.index("## The rule engine")


@pytest.mark.release
def test_the_inquiries_are_measured() -> None:
    found = inquiry.in_a_process_of_its_own("small", 60)
    assert 0 < len(found.lifts) == len(found.runs) <= found.options
    assert all(one > 0 for one in (*found.lifts, *found.runs, found.flips, found.click))
    assert 0 <= found.lifted + found.never <= found.complete <= len(found.lifts)
    assert found.decisions > 0
    assert 0 < found.asked <= found.total


def test_the_bare_app_has_as_many_widgets_as_it_is_told(tmp_path: Path) -> None:
    told = tmp_path / "told.json"
    wanted = {"stSelectbox": 3, "stTextInput": 2, "stButtonGroup": 4, "stButton": 5, "stTab": 2}
    picture = '<svg xmlns="http://www.w3.org/2000/svg"></svg>'
    told.write_text(
        json.dumps({"widgets": wanted, "picture": picture, "picture_follows": True}), "utf-8"
    )
    at = AppTest.from_function(_bare, args=(str(told),)).run()
    assert not at.exception
    shown = (at.selectbox, at.text_input, at.button_group, at.button, at.tabs)
    assert [len(one) for one in shown] == [*wanted.values()]
    at.button_group(key=bare_app.ANSWER).set_value("no").run()
    assert at.markdown[1].value == "The answer is **no**."


def _bare(told: str) -> None:
    import json
    from pathlib import Path

    from benchmarks.harness import bare_app

    what = json.loads(Path(told).read_text(encoding="utf-8"))
    bare_app.show(what["widgets"], what["picture"], picture_follows=what["picture_follows"])


@pytest.mark.release
def test_an_answer_to_click_changes_the_advice_on_every_design() -> None:
    for design in clicked_designs.designs().values():
        told = []
        for question, values in (
            (clicked_designs.QUESTION, ("yes", "no")),
            (clicked_designs.TYPED, (5, 5400)),
        ):
            for value in values:
                first = design.workloads[0]
                changed = Entity(first.name, {**first.answers, question: value})
                asked = replace(design, workloads=(changed, *design.workloads[1:]))
                found = advise(asked, estates.AS_OF)
                told.append([(one.outcome, one.options) for one in found.decisions])
        assert told[0] != told[1]
        assert told[2] != told[3]


def test_percentiles() -> None:
    hundred = list(range(1, 101))
    assert [percentile(hundred, share) for share in (50, 95, 100)] == [50, 95, 100]
    assert [percentile([3.0, 1.0, 2.0], share) for share in (50, 95)] == [2.0, 3.0]
    assert percentile([7.0], 1) == 7.0


def _series(whole: float) -> Series:
    return Series([Click(whole, whole, whole / 2, 10, 1000, changed=True) for _ in range(3)])


def test_the_page_on_the_browser_says_which_goals_are_met() -> None:
    def measured(click: float, start: float) -> browser.Results:
        compared = Compared("reference", "overview", 50, (900, 700))
        compared.bare, compared.known, compared.fresh = map(_series, (100, click, 100))
        begun = {"advisor": Starts([start], [1.0]), "bare": Starts([1.0], [1.0])}
        return browser.Results(browser.Extent(), "1.2", [compared], begun)

    good = measured(200, 2.0).verdicts()
    assert [one.endswith(": met.") for one in good] == [True, True]
    bad = measured(201, 2.01).verdicts()
    assert [one.endswith(": met.") for one in bad] == [False, True]
    text = browser.page(measured(120, 1.3), 90.0)
    assert "| reference | overview | known | 120 | 120 | 1.20 | 60 | 1 | 10 | 0 |" in text


@pytest.mark.release
def test_each_user_of_a_crowd_clicks_once_in_five_seconds() -> None:
    found = at_once(users=2, seconds=6)
    assert len(found.times) == 2
    assert not found.problems


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux holds programs on one processor")
def test_programs_in_turns_share_one_processor_and_a_crash_gives_no_figure(tmp_path):
    allowed = os.sched_getaffinity(0)
    folders = [tmp_path, tmp_path.parent]
    tell = [sys.executable, "-c", "import os; print(os.getcwd(), *os.sched_getaffinity(0))"]
    found = in_turns(*((tell, folder) for folder in folders))
    assert [run.output.decode().strip() for run in found] == [
        f"{folder.resolve()} {min(allowed)}" for folder in folders
    ]
    with pytest.raises(RuntimeError, match="ZeroDivisionError"):
        in_turns((tell, tmp_path), ([sys.executable, "-c", "1 / 0"], tmp_path))
    assert os.sched_getaffinity(0) == allowed
