"""The reference of the keys of a design file under ``docs``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import MISSING, fields
from pathlib import Path

import yaml

from documents.writing.markdown import heading, join_blocks, link, prose, table
from facts import answer_text, tiers
from facts.design import SCHEMA
from facts.design_builder import LISTS, OTHER_KEYS
from facts.host_catalogue import HostModel
from facts.question_bank import NOT_STATED, UNKNOWN, Question, by_id, questions
from facts.sections import machines, overrides
from knowledge.text.catalogue import LANGUAGE_NAMES

PAGES = {"en": "design-keys.md", "ja": "design-keys.ja.md"}
_TEXTS = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
_PLAIN_WORDS = ("yes", "no", NOT_STATED)
Row = Sequence[str]


def pages() -> dict[str, str]:
    """The pages by their paths below ``docs``."""
    return {name: _Page(language).text() for language, name in PAGES.items()}


def _codes(words: Sequence[str]) -> str:
    return ", ".join(f"`{word}`" for word in words)


class _Page:
    def __init__(self, language: str) -> None:
        self.language = language

    def text(self) -> str:
        language = self.language
        blocks = [heading(1, _TEXTS["title"][language])]
        blocks += [link(LANGUAGE_NAMES[other], PAGES[other]) for other in PAGES.keys() - {language}]
        blocks.append(_TEXTS["about"][language])
        for section, title in _TEXTS["sections"].items():
            blocks.append(heading(2, title[language]))
            if introduction := self._text("introductions", section):
                blocks.append(introduction)
            blocks.append(table(_TEXTS["columns"][language], self._rows(section)))
        return join_blocks(blocks)

    def _text(self, group: str, key: str) -> str:
        return str(_TEXTS[group][key][self.language]) if key in _TEXTS[group] else ""

    def _word(self, name: str, **values: object) -> str:
        return str(_TEXTS["words"][name][self.language]).format(**values)

    def _rows(self, section: str) -> Iterator[Row]:
        if section == "machine":
            for key in (*machines.COLUMNS, *machines.DETAIL_COLUMNS):
                yield self._other(key, self._machine_values(key), required=key == "name")
        elif section == "override":
            kinds = {"until": self._word("date")}
            kinds |= dict.fromkeys(("decision", "option"), self._text("values", "decision"))
            for key in overrides.OVERRIDE_KEYS:
                values = kinds.get(key, self._word("text"))
                yield self._other(key, values, required=key in overrides.REQUIRED_OVERRIDE_KEYS)
        elif section == "model":
            for field in fields(HostModel):
                values = self._word("text" if field.name == "name" else "numbers")
                yield self._other(field.name, values, required=field.default is MISSING)
        elif section == "tier":
            yield self._other("name", self._word("name"), required=True)
            yield from (self._question(by_id("workload")[key]) for key in tiers.OBJECTIVES)
            yield self._other(tiers.ASSUMED_KEY, self._structure(tiers.ASSUMED_KEY), required=False)
        else:
            for key in OTHER_KEYS[section]:
                required = key in ("schema", "name", "between")
                yield self._other(key, self._structure(key), required=required)
            yield from map(self._question, questions(section))

    def _other(self, key: str, values: str, *, required: bool) -> Row:
        meaning = _TEXTS["meanings"][key][self.language]
        return f"`{key}`", meaning, values, self._word("required") if required else ""

    def _structure(self, key: str) -> str:
        if key == "schema":
            return f"`{SCHEMA}`"
        if limit := {**LISTS, "overrides": overrides.MAX_OVERRIDES}.get(key):
            return self._word("list", most=limit)
        return self._text("values", key) or self._word("name")

    def _machine_values(self, key: str) -> str:
        if words := machines.WORDS.get(key):
            return _codes(words)
        return self._word(
            "amount" if key.endswith(("processors", "_gb", "_percent", "iops")) else "text"
        )

    def _question(self, question: Question) -> Row:
        label = prose(question.label[self.language])
        return f"`{question.id}`", label, self._values(question), self._default(question)

    def _values(self, question: Question) -> str:
        if text := self._text("values", question.id):
            return text
        values = [self._choice(question, word) for word in question.words]
        if question.kind == "count":
            values.insert(0, self._word("range", least=question.smallest, most=question.most))
        elif question.kind == "duration" and question.least:
            values.insert(0, self._word("interval"))
        elif question.kind != "word":
            values.insert(0, self._word(question.kind))
        return ", ".join(values)

    def _choice(self, question: Question, word: str) -> str:
        """A value, with its label unless that only repeats it."""
        label = question.words[word][self.language]
        squeezed = "".join(label.lower().split()).removeprefix("windowsserver")
        if word in _PLAIN_WORDS or squeezed == word.lower().replace("-", ""):
            return f"`{word}`"
        return f"`{word}` ({prose(label)})"

    def _default(self, question: Question) -> str:
        if question.required:
            return self._word("required")
        if question.default_from:
            return self._word("from-site", key=question.default_from)
        if question.default_for:
            return self._word("by-others", keys=_codes([*question.default_for]))
        default = question.default
        if default is None:
            return self._word("proposed") if question.may_be_proposed else f"`{UNKNOWN}`"
        default = answer_text.format_answer_for_file(question, default)
        text = f"`{default}`" if default != "" else ""
        text = self._word("open", default=text) if question.is_open else text
        return self._word("or-proposed", default=text) if question.may_be_proposed else text
