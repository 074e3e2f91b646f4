"""Imports changed syntax trees in place of files, which stay as they are."""

from __future__ import annotations

import ast
import sys
from collections.abc import Mapping, Sequence
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.util import spec_from_loader
from types import CodeType, ModuleType

from tools.mutation_testing.code_faults import ROOT


def import_instead(trees: Mapping[str, ast.Module]) -> None:
    """From now on, whoever imports one of these files gets its tree."""
    files = {file.removesuffix(".py").replace("/", "."): file for file in trees}

    class Loader(SourceFileLoader):
        def get_code(self, fullname: str) -> CodeType:
            return compile(trees[files[fullname]], self.path, "exec", dont_inherit=True)

    class Finder:
        def find_spec(
            self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
        ) -> ModuleSpec | None:
            if name not in files:
                return None
            return spec_from_loader(name, Loader(name, str(ROOT / files[name])))

    sys.meta_path.insert(0, Finder())
