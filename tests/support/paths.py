"""The root of the repository, for paths that do not depend on where a test lies."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
