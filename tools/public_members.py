"""Stores the public names and their parameters: ``python -m tools.public_members``.

Run it for each release. It refuses to forget a name or a parameter that is already stored.
"""

from __future__ import annotations

import ast
import inspect
import re
import sys
from collections.abc import Iterator
from enum import Enum
from functools import cache
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

STORED = Path(__file__).parents[1] / "docs/public-members.txt"
MODULES = (
    *("hyperv_ha_advisor.api", "facts.design", "facts.design_file", "facts.answers"),
    *("facts.question_bank", "knowledge.reasoning.advisor", "knowledge.advice"),
    *("knowledge.guidance", "knowledge.rules", "knowledge.text.explanation", "documents.report"),
    *("documents.json_text", "documents.bundle", "documents.hearing_sheet"),
)
FUNCTIONS = {
    "diagrams.failure_view": "failure_view",
    "facts.inventory.reading": "read read_text",
    "facts.inventory.scope": "leave_out bring_back",
    "facts.inventory.to_design": "to_design",
    "facts.inventory.workloads": "propose",
    "facts.sizing_basis": "with_basis",
    "knowledge.estate.assessment.of_advice": "capacity drill replication",
    "knowledge.search.proposals.variants": "propose variants recommended taken adopted",
    "knowledge.search.sizing_comparison": "sizings",
}
_OURS = ("facts.", "knowledge.", "documents.", "diagrams.", "hyperv_ha_advisor.api")
_INTERNAL = ("knowledge.reasoning.engine.", "knowledge.incremental_cache")


def parameters(value: Any) -> list[str] | None:
    """Return the parameters as a ``def`` has them, with ``=`` for a default; None for data."""
    if not callable(value) or (inspect.isclass(value) and issubclass(value, Enum | Exception)):
        return None
    if not str(getattr(value, "__module__", "")).startswith((*_OURS, "hyperv_ha_advisor.")):
        return None
    bare = [
        one.replace(annotation=one.empty, default=one.empty if one.default is one.empty else 0)
        for one in inspect.signature(value).parameters.values()
    ]
    return re.findall(r"[^(), ]+", str(inspect.Signature(bare)).replace("=0", "="))


def accepts(now: list[str], before: list[str]) -> bool:
    """Return whether every call that fitted the earlier parameters fits the present ones."""
    old_order, new_order = _positional(before), _positional(now)
    return (
        new_order[: len(old_order)] == old_order
        and all(one in now or f"{one}=" in now or one in "*/" for one in before)
        and all(one in before or one.endswith("=") or one.startswith("*") for one in now)
    )


def _positional(names: list[str]) -> list[str]:
    result = []
    for name in names:
        if name == "*" or name.startswith("**"):
            break
        result.append(name.removesuffix("="))
        if name.startswith("*"):
            break
    return result


def broken(stored: str) -> Iterator[str]:
    """Yield each entry of a stored list that a program can no longer use as it is written."""
    for block in stored.strip().split("\n\n"):
        heading, *lines = block.splitlines()
        try:
            owner = resolve_name(heading)
        except (ImportError, AttributeError):
            yield heading
        else:
            yield from (f"{heading} {line.strip()}" for line in lines if not _holds(owner, line))


def _holds(owner: Any, line: str) -> bool:
    name, *before = re.findall(r"[^(), ]+", line)
    is_class = inspect.isclass(owner)
    if not (hasattr(owner, name) or (is_class and name in _members(owner))):
        return False
    now = _parameters_of(owner, name)
    return now is not None and accepts(now, before) if "(" in line else now is None


def _parameters_of(owner: Any, name: str) -> list[str] | None:
    return parameters(owner if name == "__init__" else getattr(owner, name, None))


def _is_public_class(value: object) -> bool:
    module = value.__module__ if inspect.isclass(value) else ""
    return module.startswith(_OURS) and not module.startswith(_INTERNAL)


@cache
def _members(cls: type) -> dict[str, tuple[object, str]]:
    """Return the annotation of each public member, with the module in which it is written."""
    found = {}
    for base in filter(_is_public_class, reversed(cls.__mro__)):
        types = {name: _returned(value) for name, value in vars(base).items()}
        for name, annotation in (types | inspect.get_annotations(base)).items():
            if not name.startswith("_"):
                found[name] = annotation, base.__module__
    return found


def _returned(value: object) -> object:
    function = getattr(value, "fget", None) or getattr(value, "func", value)
    return getattr(function, "__annotations__", {}).get("return")


@cache
def _imports(module: str) -> dict[str, str]:
    """Return the origin of each imported name, also of those that only type checkers import."""
    nodes = ast.walk(ast.parse(inspect.getsource(import_module(module))))
    return {
        alias.asname or alias.name: f"{node.module}.{alias.name}"
        for node in nodes
        if isinstance(node, ast.ImportFrom)
        for alias in node.names
    }


def _classes_in(annotation: object, module: str) -> Iterator[type]:
    for word in re.findall(r"\w+", str(annotation)):
        origin = _imports(module).get(word)
        value: Any = resolve_name(origin) if origin else getattr(import_module(module), word, None)
        if _is_public_class(value):
            yield value


def _exported(module: str) -> list[str]:
    values = vars(import_module(module))
    defined = [name for name in values if name not in _imports(module) and not name.startswith("_")]
    return [
        name
        for name in (*defined, *values.get("__all__", ()))
        if not inspect.ismodule(values[name])
    ]


def listing() -> str:
    """Return the public modules, and every class that their names lead to, with their members."""
    names = {module: _exported(module) for module in MODULES}
    names |= {module: functions.split() for module, functions in FUNCTIONS.items()}
    classes: list[type] = []
    for module, exported in names.items():
        for name in exported:
            value = getattr(import_module(module), name)
            classes += _classes_in(name, module)
            if returned := _returned(value):
                classes += _classes_in(returned, value.__module__)
    while classes:
        cls = classes.pop()
        if (heading := f"{cls.__module__}:{cls.__name__}") not in names:
            names[heading] = [*_members(cls), *(["__init__"] if parameters(cls) else [])]
            classes += (one for member in _members(cls).values() for one in _classes_in(*member))
    return "\n".join(_block(heading, names[heading]) for heading in sorted(names))


def _block(heading: str, names: list[str]) -> str:
    owner, text = resolve_name(heading), f"{heading}\n"
    for name in sorted(set(names)):
        taken = _parameters_of(owner, name)
        text += f"  {name}\n" if taken is None else f"  {name}({', '.join(taken)})\n"
    return text


if __name__ == "__main__":
    if lost := list(broken(STORED.read_text(encoding="utf-8"))):
        sys.exit("\n".join(("Programs would break:", *lost)))
    STORED.write_text(listing(), encoding="utf-8", newline="\n")
