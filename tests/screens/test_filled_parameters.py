"""A filled parameter sheet on the screen gives the build plan its values."""

from __future__ import annotations

import io

import pytest
import streamlit

from documents.handover.build.parameters import NOTHING
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from screens.results import filled_parameters
from tests.support.example_advice import advised
from tests.support.inputs.filled_sheet import filled, usual


class Upload(io.BytesIO):
    name = "parameters.xlsx"


def test_the_sheet_counts_until_it_is_taken_away(monkeypatch: pytest.MonkeyPatch) -> None:
    state: dict[str, object] = {"lang": "en"}
    monkeypatch.setattr(streamlit, "session_state", state)
    advice = advised("reference-design-2022")
    sheet = filled(parameter_sheet_xlsx(advice, "ja"), usual())
    for content, expected in ((sheet, True), (b"VM,CPUs\n", False)):
        state["filled-parameters-field"] = Upload(content)
        filled_parameters._store_uploaded_sheet()
        assert bool(filled_parameters.uploaded_parameter_values(advice).rows) == expected
    state["filled-parameters-field"] = None
    filled_parameters._store_uploaded_sheet()
    assert filled_parameters.uploaded_parameter_values(advice) == NOTHING
