"""Gives the reason for the first wish that is refused, which the banner has no room for."""

from __future__ import annotations

import streamlit as st

from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.text.estate.assessment import subject_names_of_rows
from knowledge.text.estate.refusal_grounds import (
    refusal_reason_sentences,
    refused_option_or_finding_label,
)
from screens.common.status import sentence_with_source_link
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language


def show_reason_for_first_refusal(advice: Advice) -> None:
    """Show the option that was asked for, for whom, and the rule's sentence with its source."""
    briefing, language = briefing_of(advice), current_language()
    for miss in briefing.misses:
        if (ground := miss.rows[0].ground) and ground.option and not ground.finding:
            option = escaped(refused_option_or_finding_label(ground, language))
            whom = escaped(subject_names_of_rows(miss.rows, briefing.blueprint, language))
            reason = sentence_with_source_link(refusal_reason_sentences(ground, language)[0])
            st.container(key="result-refusal").markdown(f"**{option}** ({whom}): {reason}")
            return
