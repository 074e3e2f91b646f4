"""Libraries with native code, which a missing DLL or a security policy can keep from loading."""

from __future__ import annotations

from functools import cache
from importlib import import_module

from facts.visible_text import visible

WORD = ("lxml.etree",)
TABLES = ("numpy", "pyarrow", "pandas")
IMAGES = ("numpy", "PIL.Image")
PALETTE = ("PIL.Image",)
SLIDES = ("lxml.etree", "PIL.Image")
BY_VERB = {"word": WORD, "slides": SLIDES}
"""What the hand-over files need; ``native.VERB`` says so where it does not load."""
_MAX_REASON_LENGTH = 200


@cache
def load_failure(modules: tuple[str, ...]) -> str:
    """Which of the modules does not load, and why; empty if all do."""
    for module in modules:
        try:
            import_module(module)
        except (ImportError, OSError) as error:
            reason = str(error).strip().rpartition("\n")[2]
            return f"{module}: {visible(reason[:_MAX_REASON_LENGTH])}"
    return ""
