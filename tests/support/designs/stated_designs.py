"""The designs of ``stated/``, and their neighbours as replacements in the text."""

from pathlib import Path

from tests.support.finished_designs import finished

AS_OF = "2026-12-26"
FOLDER = Path(__file__).parent / "stated"


def advice_on(name, replacements=None):
    (path,) = FOLDER.glob(f"{name}*.yaml")
    text = path.read_text(encoding="utf-8")
    for old, new in (replacements or {}).items():
        assert old in text
        text = text.replace(old, new)
    return finished(text, AS_OF, propose=True)
