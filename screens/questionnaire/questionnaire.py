"""The sidebar with every question that currently applies, by site, link and workload."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache

import streamlit as st
from streamlit.delta_generator import DeltaGenerator

from facts.answers import GIVEN, Answer, is_asked, resolve
from facts.design import Design, same_name
from facts.question_bank import Question, Value, by_id
from knowledge.briefing.grouping import group_by_key
from knowledge.text.explanation import network_asked
from knowledge.text.sentences import capitalise_first_letter
from screens.common.summary_text import place_title, short_escaped_name_list
from screens.questionnaire import (
    duplicate_workload,
    goto_question,
    machines,
    not_asked,
    progress,
    sections,
)
from screens.questionnaire.sections import (
    ENVIRONMENT,
    GROUPS,
    LINK,
    NETWORKS,
    SEARCH,
    TITLE_BLOCK,
    expander_name_of_question,
)
from screens.questionnaire.widgets import (
    name_field_key,
    show_name_field,
    show_question_widget,
    show_remove_button,
)
from screens.session import selection, state
from screens.session.design_edits import (
    WHOLE,
    Place,
    places_of_kind,
    todays_answers_at,
    with_new_site,
    with_new_workload,
    workload_names_at_site,
)
from screens.streamlit_support.escape_markdown import escaped, in_small_letters, name_labels
from screens.streamlit_support.language import current_language, ui_text


def show_questionnaire() -> DeltaGenerator:
    """Show the questions, with the optional ones in expanders.

    Return the container for the next question.
    """
    design = state.design()
    answers = state.resolved_answers()
    search, top = st.container(), st.container()
    progress.jump_to_next_question_if_requested(top)
    query = search.text_input(
        ui_text("screens.search"), key=SEARCH, placeholder=ui_text("screens.search.example")
    )
    if query.strip():
        _show_questions_matching_query(design, query)
    else:
        _show_all_forms(design)
    # last, so that the questions appear while the advice is still being computed
    with top:
        return progress.show_answer_counts(answers)


def _show_questions_matching_query(design: Design, query: str) -> None:
    """Show the questions that contain every word of a query, in either language.

    If a question does not apply to the selected workload, it is shown for the first workload that
    it applies to.
    """
    terms, shown = [same_name(term) for term in query.split()], set[tuple[str, str]]()
    for entity in ("site", "link", "workload", "design"):
        chosen = WHOLE if entity == "design" else show_place_selector(design, entity)
        if chosen is None:
            continue
        for place in (chosen, *(places_of_kind(design, entity) if entity == "workload" else ())):
            answers = resolved_answers_at_place(place)
            values = {name: answer.value for name, answer in answers.items()}
            hits = [
                answer
                for name, answer in answers.items()
                if (entity, name) not in shown
                and _question_contains_all_terms(answer.question, values, terms)
                and _is_given_or_asked(answer, values)
            ]
            if hits:
                shown.update((entity, answer.question.id) for answer in hits)
                st.markdown(f"##### {place_title(place)}")
                _show_questions(place, answers, hits)
    if not shown:
        st.markdown(ui_text("screens.search.nothing"))


def _question_contains_all_terms(
    question: Question, values: Mapping[str, Value], terms: list[str]
) -> bool:
    content = _searchable_question_text(question.entity, question.id, question.choices(values))
    return all(term in content for term in terms)


@cache
def _searchable_question_text(entity: str, name: str, choices: tuple[str, ...]) -> str:
    question = by_id(entity)[name]
    texts = (
        question.label,
        question.title,
        question.help,
        *(question.words[word] for word in choices),
    )
    return same_name(" ".join((name, *(part for text in texts for part in text.values()))))


def resolved_answers_at_place(place: Place, *, advised: bool = True) -> Mapping[str, Answer]:
    """Return the resolved answers of a place.

    ``advised`` adds the proposed answers and the questions that they raise.
    """
    if place.entity not in ("site", "workload"):
        return resolve(place.entity, todays_answers_at(state.design(), place))
    answers = (state.answers_with_proposals() if advised else None) or state.resolved_answers()
    return (answers.sites if place.entity == "site" else answers.workloads)[place.names[0]]


def _show_all_forms(design: Design) -> None:
    answers = state.resolved_answers()
    _show_heading_with_add_button("site")
    if site := show_place_selector(design, "site"):
        _show_site_or_workload_form(design, site, resolved_answers_at_place(site))
    _show_wan_link_form(design)
    _show_heading_with_add_button("workload", disabled=not design.sites)
    if workload := show_place_selector(design, "workload"):
        _show_site_or_workload_form(design, workload, resolved_answers_at_place(workload))
    st.markdown("##### " + ui_text("screens.whole"))
    for part in (TITLE_BLOCK, ENVIRONMENT):
        chosen = [
            answer
            for answer in _answers_to_show(answers.design)
            if expander_name_of_question(answer.question) == part
        ]
        details = sections.show_form_expander(WHOLE, part, ui_text(f"screens.{part}"))
        if details.open:
            with details:
                _show_questions(WHOLE, answers.design, chosen)


def show_place_selector(
    design: Design, entity: str, scope: str = "", among: tuple[Place, ...] = ()
) -> Place | None:
    """Let the user select a site, workload or link, and return the selected one.

    ``among`` limits the choice. No selector is shown for fewer than two places.
    """
    places = among or places_of_kind(design, entity)
    shown = selection.selected_or_first_place(design, entity)
    if among and shown not in among:
        shown = selection.identified(among[0])
    if len(places) < 2:
        return shown
    key = f"focus{scope}\n{entity}\n{current_language()}"
    if st.session_state.get(key) != shown:
        st.session_state[key] = shown
    labels = {place: " - ".join(name_labels(place.names).values()) for place in places}
    st.selectbox(
        ui_text(f"screens.choose.{entity}"),
        places,
        format_func=labels.__getitem__,
        key=key,
        width=400,
        on_change=_select_chosen_place,
        args=(key,),
    )
    return shown


def _select_chosen_place(key: str) -> None:
    # Just after a renaming the browser still reports the old name, which arrives as plain text.
    if isinstance(chosen := st.session_state[key], Place):
        selection.select_place(chosen)


def _show_site_or_workload_form(
    design: Design, place: Place, answers: Mapping[str, Answer]
) -> None:
    asked = group_by_key(
        (expander_name_of_question(answer.question), answer) for answer in _answers_to_show(answers)
    )
    first = asked[""]
    if place.entity == "workload" and len(design.sites) == 1:
        first = [answer for answer in first if answer.question.kind != "site"]
    with st.container(border=True):
        show_name_field(place)
        _show_questions(place, answers, first)
        with st.container(gap="xsmall"):
            for part in GROUPS[place.entity]:
                if part in asked:
                    _show_question_expander(design, place, answers, part, asked[part])
                else:
                    st.empty()  # keeps the place: the browser rebuilds every widget that moves
        if place.entity == "workload":
            machines.show_imported_machines_table(place, design.workload(*place.names))
        not_asked.show_questions_not_asked(place, answers)
        _show_copy_and_remove_buttons(design, place)


def _show_question_expander(
    design: Design, place: Place, answers: Mapping[str, Answer], part: str, in_part: list[Answer]
) -> None:
    details = sections.show_form_expander(place, part, ui_text(f"screens.group.{part}"))
    if not details.open:
        return
    with details:
        given = sum(answer.question.id in todays_answers_at(design, place) for answer in in_part)
        st.markdown(in_small_letters(ui_text("screens.answered", given=given, count=len(in_part))))
        if part == NETWORKS:
            _show_network_questions(place, answers, in_part)
        else:
            _show_questions(place, answers, in_part)


def _show_heading_with_add_button(entity: str, *, disabled: bool = False) -> None:
    """Show the heading of the sites or workloads, with the button that adds one."""
    with st.container(horizontal=True, horizontal_alignment="distribute"):
        st.markdown("##### " + ui_text(f"screens.all-of.{entity}"), width="content")
        st.button(
            ui_text(f"screens.add.{entity}"),
            key=f"add-{entity}",
            on_click=_add_and_select_site_or_workload,
            args=(entity,),
            disabled=disabled,
            icon=":material/add:",
            type="tertiary",
        )


def _show_copy_and_remove_buttons(design: Design, place: Place) -> None:
    """Show the buttons to copy and to remove; the last site or workload cannot be removed."""
    residents = workload_names_at_site(design, place.names[0]) if place.entity == "site" else ()
    in_use = (
        ui_text("screens.site-in-use", workloads=short_escaped_name_list(residents))
        if residents
        else None
    )
    with st.container(horizontal=True):
        if place.entity == "workload":
            duplicate_workload.show_duplicate_buttons(design, place)
        if len(design.sites if place.entity == "site" else design.workloads) > 1:
            show_remove_button(
                place, disabled=bool(residents), help=in_use, icon=":material/delete:"
            )


def _show_wan_link_form(design: Design) -> None:
    if len(design.sites) > 1:
        st.markdown("##### " + ui_text("screens.links"))
    if place := show_place_selector(design, "link"):
        answers = resolved_answers_at_place(place)
        # The label is part of an expander's identity, so the names stand inside.
        with sections.show_form_expander(place, LINK, ui_text("screens.group.link")) as details:
            if details.open:
                st.markdown(in_small_letters(place_title(place)))
                _show_questions(place, answers, _answers_to_show(answers))


def _answers_to_show(answers: Mapping[str, Answer]) -> list[Answer]:
    """Return the answers that the user gave, and those whose question applies.

    An unanswered question whose condition depends on an unknown answer is left out.
    """
    values = {name: answer.value for name, answer in answers.items()}
    return [answer for answer in answers.values() if _is_given_or_asked(answer, values)]


def _is_given_or_asked(answer: Answer, values: Mapping[str, Value]) -> bool:
    """Return whether to show a question. A given answer still counts, so it must stay editable."""
    return answer.status == GIVEN or is_asked(answer.question, values) == "yes"


def _show_questions(place: Place, answers: Mapping[str, Answer], asked: list[Answer]) -> None:
    # In a container, so that a further question does not move what follows.
    with st.container():
        for answer in asked:
            show_question_widget(place, answers, answer.question.id)


def _show_network_questions(
    place: Place, answers: Mapping[str, Answer], asked: list[Answer]
) -> None:
    """Show the questions about all networks, then the questions about each network.

    The "plan" question of each network is labelled with the network's name.
    """
    networks: dict[str, dict[str, str]] = {}
    for answer in asked:
        if network := network_asked(answer.question):
            kind, part = network
            networks.setdefault(kind, {})[part] = answer.question.id
        else:
            show_question_widget(place, answers, answer.question.id)
    for kind, parts in networks.items():
        # layout.css sets the title in bold; Markdown would be read out in the field's name
        title = escaped(capitalise_first_letter(ui_text(f"network.{kind}")))
        with st.container(key=f"network-questions-{kind}", gap="xsmall"):
            for part, name in parts.items():
                label = title if part == "plan" else ui_text(f"screens.network.{part}")
                show_question_widget(place, answers, name, label)


def _add_and_select_site_or_workload(entity: str) -> None:
    add = with_new_site if entity == "site" else with_new_workload
    state.commit_edited_design(add(state.design(), current_language()))
    place = places_of_kind(state.design(), entity)[-1]
    selection.select_place(place)
    goto_question.focus_widget(name_field_key(place))
