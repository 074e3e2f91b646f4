"""One widget per question: it shows the design's answer, and a change edits the design at once."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any, Literal

import streamlit as st

from facts import dependencies
from facts.answer_text import (
    format_answer_for_file,
)
from facts.answers import ASSUMED, GIVEN, NOT_ASKED, Answer
from facts.design import Design, same_name
from facts.design_file import Problem
from facts.hosts.larger import LARGER_HOSTS, problem_if_larger_hosts_contradict
from facts.hosts.memory import MEMORY_QUESTIONS, problem_if_vm_memory_exceeds_host
from facts.made_up_names import in_language
from facts.question_bank import (
    NO_LIMIT,
    NOT_STATED,
    PROPOSE,
    UNKNOWN,
    Question,
    Value,
)
from facts.visible_text import spell_out_invisible_characters
from knowledge.decisions import WISHES
from knowledge.text.explanation import answer_text
from screens.questionnaire import plans, typed_answers
from screens.questionnaire.overridden_wish import unfollowed_wish_note
from screens.questionnaire.question_labels import (
    assumed_or_proposed_value_text,
    question_label_with_badge,
    question_tooltip,
)
from screens.session import selection, state
from screens.session.dependency_edits import (
    dependency_choices_without_cycle,
    format_depends_on_answer,
)
from screens.session.design_edits import (
    Place,
    places_of_kind,
    planned_answers_at,
    problem_with_new_name,
    todays_answers_at,
    with_site_or_workload_renamed,
    with_todays_answers_changed,
)
from screens.streamlit_support import refused_entries
from screens.streamlit_support.controlled import set_widget_value
from screens.streamlit_support.entry_field import show_entry_field
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, name_labels
from screens.streamlit_support.language import current_language, ui_text

_MAX_BUTTONS = 3
"""A question with up to this many options gets buttons instead of a list."""
_UNIT = re.compile(r"\((GB|TB|Mbps|MB/s|%)\)")


@dataclass(frozen=True)
class Style:
    """How a field is shown; ``scope`` distinguishes it from the same question in the sidebar.

    An ``advised`` field shows the proposed answer, which needs the advice.
    """

    scope: str = ""
    advised: bool = True
    label: Literal["visible", "collapsed"] = "visible"
    hint: str = ""
    for_all_sites: bool = False
    """Whether a number that is entered for one site is the answer of every site."""
    placeholder: str = ""
    """What an empty field says instead of its assumed or proposed value; its label has no badge."""
    finish: Callable[[Design], Design] | None = None
    """What else a typed answer changes, in the same step of the history."""


SIDEBAR = Style()


def show_question_widget(
    place: Place, answers: Mapping[str, Answer], name: str, short: str = "", style: Style = SIDEBAR
) -> None:
    """Show the question with this id; ``answers`` are all resolved answers of the place.

    A ``short`` label replaces the title and makes the field a compact list.
    """
    place, answer, question = selection.identified(place), answers[name], answers[name].question
    given = todays_answers_at(state.design(), place).get(name)
    is_planned = name in planned_answers_at(state.design(), place)
    if question.synonyms and answer.status == GIVEN and not is_planned:
        given = answer.value  # the stored word may be a synonym that is not among the choices
    shown = None if given is None else format_answer_for_file(question, given)
    key, choices = (
        question_widget_key(place, question, style.scope),
        _question_choices(question, answers),
    )
    if (style.placeholder or (style.scope and answer.proposed)) and given in (UNKNOWN, PROPOSE):
        shown = None
    options = [*choices, *([UNKNOWN] if question.may_be_unknown else [])]
    if name == dependencies.QUESTION:
        _show_dependency_multiselect(place, question, key)
    elif question.kind in typed_answers.KINDS:
        _show_typed_answer(place, answer, given, short, style)
    elif len(choices) <= _MAX_BUTTONS and question.kind == "word" and not short:
        _show_option_buttons(place, answer, options, shown, key)
    else:
        _show_option_dropdown(place, answer, options, shown, short, style)
    if is_planned:
        plans.show_planned_value_note(place, question, key)
    if answer.set_aside is not None:
        aside = answer_text(question, answer.set_aside, current_language())
        st.markdown(in_small_letters(ui_text("screens.set-aside", answer=escaped(aside))))
    if note := unfollowed_wish_note(place, answer):
        st.markdown(in_small_letters(note))


def show_name_field(place: Place, style: Style = SIDEBAR) -> None:
    """Show the editable name of a site or workload."""
    show_entry_field(
        ui_text(f"screens.name-of.{place.entity}"),
        name_field_key(place) + style.scope,
        place.names[0],
        partial(_rename, selection.identified(place)),
        label_visibility=style.label,
    )


def show_remove_button(place: Place, scope: str = "", **options: Any) -> None:
    """Show the button that removes a site or workload."""
    key = "\n".join(filter(None, (selection.widget_key(place), scope, "remove")))
    remove = partial(selection.remove_site_or_workload, selection.identified(place))
    st.button(ui_text("screens.remove"), key=key, type="tertiary", on_click=remove, **options)


def question_widget_key(place: Place, question: Question, scope: str = "") -> str:
    """Return the widget key of a question.

    The key includes the language, so that a switch of language fills every widget from the design
    again.
    """
    return "\n".join(
        filter(None, (selection.widget_key(place), scope, question.id, current_language()))
    )


def name_field_key(place: Place) -> str:
    """Return the widget key of the field with the name of a site or workload."""
    return f"{selection.widget_key(place)}\nname"


def _show_option_buttons(
    place: Place, answer: Answer, options: list[str], shown: str | None, key: str
) -> None:
    question = answer.question
    set_widget_value(key, shown if shown in options else None)
    st.segmented_control(
        question_label_with_badge(answer, shown, assumed_or_proposed_value_text(answer)),
        options,
        wrap=True,
        format_func=option_label_formatter(question),
        **_question_widget_arguments(place, question, key),
    )


def _show_option_dropdown(
    place: Place, answer: Answer, options: list[str], shown: str | None, short: str, style: Style
) -> None:
    question = answer.question
    if shown is not None and shown not in options and answer.set_aside is None:
        options.insert(0, shown)
    neutral = "none" if question.id in WISHES else NOT_STATED
    if question.default == neutral and neutral in options:
        options.remove(neutral)  # "(no answer)" says the same
    key = question_widget_key(place, question, style.scope)
    set_widget_value(key, shown if shown in options else None)
    # Escape empties a list that has no default, so an answer is taken back by an option instead.
    filled = st.session_state[key] is not None
    proposal = assumed_or_proposed_value_text(answer) if shown and answer.proposed else ""
    st.selectbox(
        short if style.placeholder else question_label_with_badge(answer, shown, proposal, short),
        ["", *options] if filled else options,
        index=0 if filled else None,
        format_func=option_label_formatter(question),
        placeholder=style.placeholder
        or assumed_or_proposed_value_text(answer)
        or ui_text(
            "screens.left-to-propose"
            if question.may_be_proposed or answer.status == NOT_ASKED
            else "screens.please-choose"
        ),
        filter_mode="contains",
        label_visibility=style.label,
        **_question_widget_arguments(place, question, key, titled=bool(short)),
    )


def _show_typed_answer(
    place: Place, answer: Answer, given: Value | None, short: str, style: Style
) -> None:
    question, language = answer.question, current_language()
    key = question_widget_key(place, question, style.scope)
    title, unit = question.title[language], _UNIT.search(question.label["en"])
    if unit and unit[1] not in title:
        title += f" {unit[0]}"
    label = name = short or escaped(title)
    hint = ""
    if question.kind in ("count", "duration"):
        hint = _placeholder_of_amount(answer, style)
        if not style.placeholder:
            label = question_label_with_badge(
                answer, None if given is None else str(given), "", name
            )
    # A tier's preset is only the placeholder, so that typing the same value is an answer.
    is_preset = question.kind == "duration" and answer.status == ASSUMED
    typed_answers.show_answer_field(
        question,
        label,
        key,
        None if is_preset else given,
        partial(_commit_answer, place, question, style=style),
        name=name,
        placeholder=hint,
        help=question_tooltip(language, question.entity, question.id, bool(short)),
        label_visibility=style.label,
    )
    if question.kind == "count" and question.may_be_unknown and not style.scope:
        _show_unknown_checkbox(place, question, key, is_ticked=given == UNKNOWN)


def _placeholder_of_amount(answer: Answer, style: Style) -> str:
    if style.label != "visible":
        return ""
    if style.placeholder:
        return style.placeholder
    if answer.question.kind == "count" and answer.value == NO_LIMIT:
        return style.hint or answer_text(answer.question, NO_LIMIT, current_language())
    return assumed_or_proposed_value_text(answer) or (
        ui_text("screens.left-to-propose") if answer.question.may_be_proposed else ""
    )


def _show_unknown_checkbox(
    place: Place, question: Question, field: str, *, is_ticked: bool
) -> None:
    key = f"unknown\n{field}"

    def commit() -> None:
        refused_entries.set_entry(field, None)
        _commit_answer(place, question, UNKNOWN if st.session_state[key] else None)

    set_widget_value(key, is_ticked)
    st.checkbox(ui_text("screens.do-not-know"), key=key, on_change=commit)


def _show_dependency_multiselect(place: Place, question: Question, key: str) -> None:
    design, name = state.design(), place.names[0]
    set_widget_value(key, dependencies.resolve_dependencies(design.workloads)[0].get(name, []))
    labels = name_labels(dependency_choices_without_cycle(design, name))
    st.multiselect(
        escaped(question.title[current_language()]),
        list(labels),
        format_func=labels.__getitem__,
        placeholder=ui_text("screens.providers.none"),
        filter_mode="contains",
        key=key,
        help=ui_text("screens.providers.help"),
        on_change=_commit_selection,
        args=(place, question, key),
    )


def _dependency_answer_from_selection(place: Place, chosen: list[str]) -> str:
    """Return the "depends on" answer for the chosen workloads.

    They may have been renamed since they were offered.
    """
    design = state.design()
    possible = set(dependency_choices_without_cycle(design, place.names[0]))
    places = (selection.resolve(design, Place("workload", (name,))) for name in chosen)
    names = sorted(possible.intersection(other.names[0] for other in places if other))
    return format_depends_on_answer(
        names, {same_name(workload.name) for workload in design.workloads}
    )


def _question_widget_arguments(
    place: Place, question: Question, key: str, *, titled: bool = False
) -> dict[str, Any]:
    """Return the key, tooltip and callback that bind a widget to a question."""
    tooltip = question_tooltip(current_language(), question.entity, question.id, titled)
    return {
        "key": key,
        "help": tooltip,
        "on_change": _commit_selection,
        "args": (place, question, key),
    }


def option_label_formatter(question: Question) -> Callable[[str], str]:
    """Return a function that labels a question's options. It shows other text as it is."""
    language = current_language()  # Streamlit may call ``label`` outside the session's run
    do_not_know, no_answer = ui_text("screens.do-not-know"), ui_text("screens.no-answer")

    def label(option: str) -> str:
        if not option:
            return no_answer
        if option == UNKNOWN and question.may_be_unknown:
            return do_not_know
        if option in question.words:
            return str(question.words[option][language])
        return spell_out_invisible_characters(in_language(option, language))

    return label


def _question_choices(question: Question, answers: Mapping[str, Answer]) -> tuple[str, ...]:
    """Return the options of a question, as the design file spells them."""
    if question.kind == "site":
        # a second copy may be at any site but the workload's own
        home_site = answers["site"].value if question.words else None
        return (
            *question.words,
            *(site.name for site in state.design().sites if site.name != home_site),
        )
    return question.choices({other: answers[other].value for other in question.choices_for})


def _commit_selection(place: Place, question: Question, key: str) -> None:
    """Put the option that was selected into the design."""
    option = st.session_state[key]
    present = selection.resolve(state.design(), place)
    if present is None:
        return
    if question.id == dependencies.QUESTION:
        option = _dependency_answer_from_selection(present, option)
    elif question.id == "host_release" and key == question_widget_key(present, question, "main"):
        option = option or UNKNOWN  # outside the sidebar, an empty field asks for a proposal
    elif question.kind == "site" and option and option not in question.words:
        site = selection.resolve(state.design(), Place("site", (option,)))
        if site is None:  # removed since it was offered
            return
        option = site.names[0]
    _commit_answer(present, question, option or None)


def _commit_answer(
    place: Place, question: Question, value: Value | None, *, style: Style = SIDEBAR
) -> Problem | None:
    """Put an answer into the design, or return how it contradicts another one."""
    present = selection.resolve(state.design(), place)
    if present is None:
        return None
    places = places_of_kind(state.design(), "site") if style.for_all_sites else (present,)
    changes = ((owner.answer_address(question.id), value) for owner in places)
    design = with_todays_answers_changed(state.design(), changes)
    is_size = question.id in (*MEMORY_QUESTIONS, *LARGER_HOSTS, "host_cores", "host_count")
    for site in map(design.site, present.names if is_size else ()):
        problem = problem_if_vm_memory_exceeds_host(site)
        if problem := problem or problem_if_larger_hosts_contradict(site):
            return problem
    state.commit_edited_design(style.finish(design) if style.finish else design)
    return None


def _rename(place: Place, name: str) -> Problem | None:
    """Rename a site or workload, or return why it cannot have this name."""
    present = selection.resolve(state.design(), place)
    if present is None:
        return None
    if problem := problem_with_new_name(state.design(), present, name):
        return problem
    state.commit_edited_design(with_site_or_workload_renamed(state.design(), present, name))
    return None
