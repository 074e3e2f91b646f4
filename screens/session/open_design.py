"""Opening examples and files, and reporting the problems of a file."""

from __future__ import annotations

from pathlib import Path

import streamlit as st

from documents.handover.questionnaire.reading import QuestionnaireImport
from facts.design_file import Loaded, load
from screens.session import open_tab, state
from screens.session.input_problems import first_problems_as_bullets
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import ui_text
from screens.streamlit_support.lazy_expander import close_popover

_FOLDER = Path(__file__).resolve().parents[2] / "examples"
_ORDER = (
    "sized-small-firm-2025",
    "sized-campus-2025",
    "sized-vmware-exit-2025",
    "reference-design-2022",
    "health-check-2022",
)
EXAMPLES = tuple(_FOLDER / f"{stem}.yaml" for stem in _ORDER)
"""The examples that are complete designs; the command line has more."""
_LOADED = "loaded"
MENU = "open-a-design"
"""The key of the "Open" popover, which closes when a design is opened."""


def show_example_button(path: Path, where: str) -> None:
    """Show the button that opens an example."""
    st.button(
        ui_text(f"screens.example.{path.stem}"),
        key=f"example-{path.stem}-{where}",
        on_click=_open_example,
        args=(path,),
        width="stretch",
    )


def show_opened_file_problems() -> None:
    """List the problems or notices of the file that was opened last."""
    loaded = st.session_state.get(_LOADED)
    if isinstance(loaded, Loaded):
        lines = first_problems_as_bullets(loaded.problems or loaded.notices)
    else:
        lines = [f"- {escaped(problem)}" for problem in loaded.problems] if loaded else []
    if not lines:
        return
    if loaded and loaded.design is not None:
        lead = "screens.file-notices" if isinstance(loaded, Loaded) else "handover.hearing.partly"
        st.warning("\n".join((ui_text(lead), "", *lines)))
    else:
        st.error("\n".join((ui_text("screens.file-refused"), "", *lines)))
    st.button(
        ui_text("screens.file-understood"), key="file-understood", on_click=_dismiss_file_problems
    )


def _open_example(path: Path) -> None:
    open_loaded_design(load(path))


def open_loaded_design(loaded: Loaded | QuestionnaireImport) -> None:
    """Callback: open the design of a loaded file, and remember its problems."""
    remember_problems(loaded)
    if loaded.design is not None:
        state.switch_to_design(loaded.design)
        if open_tab.open_screen_name() in (*open_tab.TABS["questions"], open_tab.KNOWLEDGE):
            open_tab.go_to_screen(open_tab.FIRST)
    close_popover(MENU)


def remember_problems(loaded: Loaded | QuestionnaireImport) -> None:
    """Keep the problems and notices of what was opened, until the user closes the message."""
    st.session_state[_LOADED] = loaded


def _dismiss_file_problems() -> None:
    st.session_state.pop(_LOADED, None)
