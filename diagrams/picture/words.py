"""The texts of the picture."""

from __future__ import annotations

from diagrams.picture.model import Texts
from knowledge.text.catalogue import catalogue, phrase


def texts(key: str, language: str, /, **values: object) -> Texts:
    """A text of ``wording/picture.yaml``, then its shorter forms ``KEY.2`` and ``KEY.3``."""
    keys = [f"picture.{key}{suffix}" for suffix in ("", ".2", ".3")]
    if values.get("count") == 1:
        keys = [f"{key}.one" if f"{key}.one" in catalogue() else key for key in keys]
    values = {
        name: f"{value:,}" if isinstance(value, int) else value for name, value in values.items()
    }
    return tuple(phrase(key, language, **values) for key in keys if key in catalogue())


def text(key: str, language: str, /, **values: object) -> str:
    """The longest form of a text."""
    return texts(key, language, **values)[0]
