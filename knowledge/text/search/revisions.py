"""What changed from one version to the next, in the customer's terms. Nothing is escaped."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from facts import tiers
from facts.sections.prices import Kind
from knowledge.customer_decisions.approval.conclusions import Aspect, conclusions_changed_in
from knowledge.customer_decisions.approval.finished_work import (
    FinishedWork,
    items_without,
    work_finished_between,
)
from knowledge.decisions import DECISIONS
from knowledge.estate.blueprint.model import Event
from knowledge.search.comparison.changed_checks import changed_statuses, rows_with_reassessed_status
from knowledge.search.comparison.estate import OVERALL
from knowledge.search.comparison.revisions import (
    EDIT,
    KNOWLEDGE,
    NOBODY,
    ChangedResult,
    Match,
    VersionState,
)
from knowledge.text.briefing.replies import changed_background_and_replies
from knowledge.text.briefing.signed_conclusions import changed_conclusion_cells
from knowledge.text.catalogue import first_existing_phrase, phrase
from knowledge.text.estate.assessment import event_wording_key
from knowledge.text.estate.machine_sets import join_names_with_and
from knowledge.text.estate.order import item_with_quantity_text
from knowledge.text.explanation import decision_label
from knowledge.text.fields import in_quotation_marks
from knowledge.text.search.comparison import answer_text_marked_if_not_stated, choice_text_from_ids
from knowledge.text.search.estate_changes import NOTHING
from knowledge.text.search.order_changes import (
    PORTS,
    group_items_by_site_kind_and_type,
    item_name_without_size,
    quantities_with_differing_details_text,
)
from knowledge.text.search.revision_rows import FEW, RevisionRow, RevisionWording
from knowledge.text.search.revision_scope import ScopeChanges
from knowledge.text.search.signed_results import changed_result_rows
from knowledge.text.sentences import capitalise_first_letter, comma_list, join_sentences
from knowledge.text.values import is_finite_number

__all__ = ["MAX_ROWS", "RevisionRow", "RevisionText"]

MAX_ROWS = {
    "scope": 12,
    "answers": 8,
    "demand": 3,
    "choices": 5,
    "verdicts": 6,
    "risks": 3,
    "placement": 5,
    "order": 10,
    "words": 5,
}
"""The kinds of change in order, with the most rows shown of each. Further rows are only counted."""
_IN_HEADLINE = ("scope", "answers", "verdicts", "order", "words")
_MADE = ("scope", "answers", "words")
_MAX_LINES = 2
_LEADING = ("platform", "host_storage", "pair", "second_copy", "witness", "guest_storage")
"""The decisions that a customer notices."""


def _causes_affecting_approval(changes: dict[str, list[RevisionRow]]) -> set[str]:
    rows = (row for kind_rows in changes.values() for row in kind_rows if row.affects_approval)
    return {cause for row in rows for cause in row.causes}


@dataclass(frozen=True)
class RevisionText(RevisionWording):
    """The changes from one version of a design to the next, worded in one language."""

    @cached_property
    def changes_by_kind(self) -> dict[str, list[RevisionRow]]:
        """The changes of each kind for which the signed version holds enough data to compare."""
        complete = self.revision.has_signed_assessment
        estate = ScopeChanges(self.revision, self.language)
        kinds: dict[str, Callable[[], Iterable[RevisionRow]]] = {
            "scope": estate.vm_and_site_changes,
            "answers": lambda: self._answer_changes(proposals=not complete),
            "demand": estate.total_resource_demand_changes,
            "choices": self._chosen_option_changes,
            "verdicts": self._status_changes,
            "risks": self._risk_changes,
            "order": self._order_list_changes,
        }
        compared = kinds if complete else ("answers", "choices", "risks")
        changes = {kind: list(kinds[kind]()) for kind in compared}
        if not complete and (scope := list(estate.vm_and_site_changes())):
            changes = {"scope": scope, **changes}
        if words := list(self._background_and_reply_changes()):
            changes["words"] = words
        if not _causes_affecting_approval(changes):
            changes["answers"] = list(self._answer_changes(proposals=True))
        # After an edit, a reassessment of the signed design no longer describes this one.
        if complete and EDIT not in _causes_affecting_approval(changes):
            changes["verdicts"] = changes["verdicts"] or list(self._reassessed_requirements())
            for kind, row in self._reassessed_conclusions():
                changes.setdefault(kind, []).append(row)
        return changes

    @cached_property
    def causes_with_changes(self) -> list[str]:
        """The causes of the revision that led to a change which affects the approval."""
        found = _causes_affecting_approval(self.changes_by_kind)
        return [cause for cause in self.revision.causes if cause in found]

    @cached_property
    def _changes_besides_work(self) -> dict[str, list[RevisionRow]]:
        kinds = self.changes_by_kind.items()
        return {kind: [row for row in rows if not row.is_done] for kind, rows in kinds}

    @cached_property
    def _finished_work(self) -> FinishedWork:
        return work_finished_between(self.revision.before, self.revision.after)

    def _finished_work_sentence(self) -> str:
        subjects = [row.item for row in self.changes_by_kind.get("words", ()) if row.is_done]
        subjects += dict.fromkeys(
            item_name_without_size(item, self.language) for item in self._finished_work.others
        )
        if len(subjects) > FEW:
            return self._revision_phrase("brief.done.many", count=len(subjects))
        quoted = [in_quotation_marks(subject, self.language) for subject in subjects]
        items = join_names_with_and(quoted, self.language)
        return items and self._revision_phrase("brief.done", items=items)

    def headline(self) -> str:
        """Return the changes in a few words, for places that can refer to the table of changes."""
        kinds = {kind: rows for kind, rows in self._changes_besides_work.items() if rows}
        if not kinds:
            return self.summary()
        sentences = self._finished_work_sentence(), self._headline_of(kinds)
        return join_sentences(sentences, self.language)

    def _headline_of(self, kinds: dict[str, list[RevisionRow]]) -> str:
        if self.causes_with_changes and EDIT not in self.causes_with_changes:
            return self._revision_phrase(f"because.{self.causes_with_changes[0]}")
        made = [row.brief for kind in _MADE for row in kinds.get(kind, ())]
        if 0 < len(made) <= FEW and all(made):
            results = [kind for kind in kinds if kind in _IN_HEADLINE and kind not in _MADE]
            return join_sentences([*made, self._consequences_sentence(results)], self.language)
        names = [self._revision_phrase(f"same.{kind}") for kind in kinds if kind in _IN_HEADLINE]
        names = names or [self._revision_phrase(f"same.{kind}") for kind in kinds]
        return self._revision_phrase("changed", kinds=join_names_with_and(names, self.language))

    def _consequences_sentence(self, kinds: Sequence[str]) -> str:
        """Say what follows from the edits: a few order items by name, else kinds of change."""
        names = [self._revision_phrase(f"same.{kind}") for kind in kinds]
        order_changes = self._changes_besides_work.get("order", [])
        if [*kinds] == ["order"] and len(order_changes) <= _MAX_LINES:
            names = [*dict.fromkeys(change.item for change in order_changes)]
            return self._revision_phrase(
                "follows.order", items=join_names_with_and(names, self.language)
            )
        return (
            self._revision_phrase("follows", kinds=join_names_with_and(names, self.language))
            if names
            else ""
        )

    def summary(self) -> str:
        """Return what was changed and what follows from it, in a few sentences."""
        kinds = self._changes_besides_work
        made = [*kinds.get("scope", ()), *kinds["answers"], *kinds.get("words", ())]
        # New names must not crowd out an edit, and no other edit a changed requirement.
        made.sort(key=lambda row: (not row.affects_approval, not row.is_requirement))
        follows = [*kinds.get("verdicts", ())[:1], *kinds.get("order", ())]
        follows += kinds.get("placement", ())
        follows = follows or [*kinds["choices"], *kinds["risks"]]
        shown = [*made[:2], *follows[:2]]
        texts = [
            self._revision_phrase(f"because.{cause}")
            for cause in self.causes_with_changes
            if cause != EDIT
        ]
        texts.append(self._finished_work_sentence())
        for row in shown:
            key = (
                "brief.new"
                if row.was == NOTHING
                else "brief.gone"
                if row.now == NOTHING
                else "brief"
            )
            texts.append(
                row.brief or self._revision_phrase(key, item=row.item, was=row.was, now=row.now)
            )
        if rest := len(made) + len(follows) - len(shown):
            texts.append(self._revision_phrase("brief.more", count=rest))
        none = "none" if self.revision.has_signed_assessment else "none-recorded"
        return join_sentences(texts, self.language) or self._revision_phrase(none)

    def unchanged_kinds_sentence(self) -> str:
        """Return a sentence naming the kinds without a change; empty if every kind has one."""
        kinds = [
            self._revision_phrase(f"same.{kind}")
            for kind, rows in self.changes_by_kind.items()
            if not rows
        ]
        if not kinds:
            return ""
        return self._revision_phrase("same", kinds=comma_list(kinds, self.language))

    # --- answers and results ---

    def _answer_changes(self, *, proposals: bool) -> Iterator[RevisionRow]:
        changed = [
            row
            for row in self.revision.changed_given_answers()
            if proposals or not row.may_be_proposal
        ]
        moved = {
            row.subject.was + row.subject.now
            for row in changed
            if row.now.question.id == tiers.QUESTION
        }
        alike: dict[tuple[str, str, str, str], list[Match]] = {}
        required = set()
        for row in changed:
            match, was, now = row.subject, row.was, row.now
            # the objectives follow from the tier
            if match.was + match.now not in moved or now.question.id not in tiers.OBJECTIVES:
                before, after = (
                    answer_text_marked_if_not_stated(end, self.language) for end in (was, now)
                )
                label = now.question.label[self.language]
                key = "brief" if isinstance(was.value, int | float) else "brief.quoted"
                if short := first_existing_phrase(
                    [f"revision.percent.{now.question.id}"], self.language
                ):
                    label, key = short, "brief"
                    before, after = (
                        f"{text} %" if is_finite_number(end.value) else text
                        for end, text in ((was, before), (now, after))
                    )
                alike.setdefault((label, before, after, key), []).append(match)
                if now.question.is_requirement:
                    required.add(label)
        for (label, before, after, key), subjects in alike.items():
            item = self._label_with_subject_names(label, subjects)
            brief = self._revision_phrase(key, item=item, was=before, now=after)
            yield RevisionRow(item, before, after, brief=brief, is_requirement=label in required)

    def _background_and_reply_changes(self) -> Iterator[RevisionRow]:
        for change in dict.fromkeys(
            changed_background_and_replies(self.revision.before, self.revision.after, self.language)
        ):
            yield RevisionRow(
                item=change.subject,
                was=change.was or NOTHING,
                now=change.now or NOTHING,
                brief=self._revision_phrase("brief.words", item=change.subject),
                is_done=change.is_done,
            )

    def _chosen_option_changes(self) -> Iterator[RevisionRow]:
        order = [*_LEADING, *DECISIONS]
        traced = self.revision.changed_results(VersionState.choices_by_subject)
        for change in sorted(traced, key=lambda change: order.index(change.about)):
            if subjects := tuple(match for match in change.subjects if match.was != NOBODY):
                was, now = (
                    choice_text_from_ids(change.about, ids, self.language) if ids else NOTHING
                    for ids in (change.was, change.now)
                )
                label = decision_label(change.about, self.language)
                yield RevisionRow(
                    self._label_with_subject_names(label, subjects), was, now, causes=change.causes
                )

    def _status_changes(self) -> Iterator[RevisionRow]:
        for change in changed_statuses(self.revision):
            kind, _, name = change.about.partition(".")
            if subjects := change.subjects:
                name = (
                    event_wording_key(Event(name), self._blueprints_before_and_after[1])
                    if name == Event.SITE
                    else name
                )
                keys = ("comparison.overall" if kind == OVERALL else f"assessment.{kind}.{name}",)
                label = capitalise_first_letter(first_existing_phrase(keys, self.language) or name)
                yield self._row_for_changed_result(change, label, subjects, "assessment.status")

    def _reassessed_requirements(self) -> Iterator[RevisionRow]:
        entries = rows_with_reassessed_status(self.revision)
        for item, was, now in changed_result_rows(self.revision.before, entries, self.language):
            yield self._reassessed_row(item, was, now)

    def _reassessed_conclusions(self) -> Iterator[tuple[str, RevisionRow]]:
        blueprint = self._blueprints_before_and_after[0]
        for change in conclusions_changed_in(self.revision):
            kind = "placement" if change.aspect in (Aspect.HOSTS, Aspect.VMS) else "verdicts"
            cells = changed_conclusion_cells(change, blueprint, self.language)
            yield kind, self._reassessed_row(*cells)

    def _reassessed_row(self, item: str, was: str, now: str) -> RevisionRow:
        item = capitalise_first_letter(item)
        key = "arisen" if was == NOTHING else "ended" if now == NOTHING else "quoted"
        brief = self._revision_phrase(f"brief.{key}", item=item, was=was, now=now)
        return RevisionRow(item, was, now, causes=(KNOWLEDGE,), brief=brief)

    def _risk_changes(self) -> Iterator[RevisionRow]:
        for change in sorted(
            self.revision.changed_results(VersionState.finding_severities_by_subject),
            key=lambda it: not it.now,
        ):
            label = (
                first_existing_phrase([f"finding.{change.about}.name"], self.language)
                or change.about
            )
            # a new VM is not reported if other VMs already had the same risk
            is_known = any(
                change.about in severities
                for severities in self.revision.states[0].finding_severities_by_subject().values()
            )
            if subjects := [it for it in change.subjects if it.was != NOBODY or not is_known]:
                row = self._row_for_changed_result(change, label, subjects, "revision.severity")
                yield replace(row, affects_approval=not change.has_lapsed)

    def _row_for_changed_result(
        self, change: ChangedResult, label: str, subjects: Sequence[Match], area: str
    ) -> RevisionRow:
        was, now = (
            first_existing_phrase([f"{area}.{end}"], self.language) or end or NOTHING
            for end in (change.was, change.now)
        )
        item = self._label_with_subject_names(label, subjects, "about.result")
        key = "brief.quoted" if change.was else "brief.arisen"
        brief = self._revision_phrase(
            key if change.now else "brief.ended", item=item, was=was, now=now
        )
        return RevisionRow(item, was, now, causes=change.causes, brief=brief)

    def _order_list_changes(self) -> Iterator[RevisionRow]:
        def later_site_name(site: str) -> str:
            return self.revision.name_changes.later_name("site", site)

        delivered = self._finished_work.items
        lists = [
            group_items_by_site_kind_and_type(state.order_list(), str)
            if state.is_later
            else group_items_by_site_kind_and_type(
                items_without(state.order_list(), delivered), later_site_name
            )
            for state in self.revision.states
        ]
        kinds, alike = list(Kind), dict[RevisionRow, list[str]]()
        groups, new_switches = {**lists[-1], **lists[0]}, set[str]()
        for key in sorted(groups, key=lambda key: (key.kind in PORTS, kinds.index(key.kind))):
            items = [entries.get(key, []) for entries in lists]
            was, now = items[0], items[-1]
            ends = (
                quantities_with_differing_details_text(was, now, self.language),
                quantities_with_differing_details_text(now, was, self.language),
            )
            site, kind = key.site, key.kind
            if ends[0] != ends[1] and not (kind is Kind.SWITCH_PORT and site in new_switches):
                new_switches |= {site} if kind is Kind.SWITCH else set()  # they bring their ports
                causes = self.revision.causes_of_changes([Counter(entries) for entries in items])
                name = item_name_without_size(groups[key][0], self.language)
                change = RevisionRow(name, *ends, causes=causes)
                if key.upgrade and was and now:  # its name has figures, so "from … to" is unclear
                    item = item_with_quantity_text(now[0], self.language)
                    change = replace(change, brief=self._revision_phrase("brief.order", item=item))
                alike.setdefault(change, []).append(site)
        done = phrase("findings.standing.done", self.language)
        for key, was in group_items_by_site_kind_and_type(delivered, later_site_name).items():
            name = item_name_without_size(was[0], self.language)
            quantity = quantities_with_differing_details_text(was, [], self.language)
            alike.setdefault(RevisionRow(name, quantity, done, is_done=True), []).append(key.site)
        for change, sites in alike.items():
            subjects = [Match(NOBODY, ("site", site)) for site in sites]
            yield replace(change, item=self._label_with_subject_names(change.item, subjects))
