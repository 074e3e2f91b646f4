"""Acceptance tests to be signed: the failure drill as trials, with room for what came out."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from documents.handover.workbooks.spreadsheet import INPUT, Book, Cell, user_cell
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import visible
from knowledge.advice import Advice
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Event
from knowledge.estate.capacity.failures import BY_HAND, OWN_COPY, RESTARTS, SWITCHES, Failure
from knowledge.text.estate.assessment import group_text
from knowledge.text.estate.failures import acts_text, condition_words, failure_text, fate_words
from knowledge.text.explanation import duration_text
from knowledge.text.sentences import comma_list

_COLUMNS = (
    *(("number", 5.0), ("site", 14.0), ("trial", 26.0), ("procedure", 48.0), ("expected", 44.0)),
    *(("allowed", 26.0), ("allowed-loss", 26.0), ("actual", 26.0), ("passed", 10.0)),
    *(("tested-on", 12.0), ("signature", 18.0)),
)
_SITE_LOSS = ("site", "place", "larger-place", "smaller-place")
_LIMITS = (Measure.RTO, Measure.RPO)
_RESULT_COLUMNS = 4
"""Columns at the end that whoever tests fills in."""
_RECOVERIES = (SWITCHES, RESTARTS, OWN_COPY, BY_HAND)
"""Fates after which a workload is used again, so that the time until then counts."""


def acceptance_tests(advice: Advice, language: str) -> bytes:
    """The workbook (XLSX): a row for each trial, in the order in which they are carried out."""
    return _Trials(Context(advice, language)).content()


class _Trials:
    def __init__(self, context: Context) -> None:
        self.context, self.language, self.text = context, context.language, context.text
        self.assessment = context.assessment
        self.blueprint = self.assessment.blueprint
        self.rows = {(row.workload, row.event, row.measure): row for row in self.assessment.rows}

    def content(self) -> bytes:
        title = self.text("handover.tests")
        book = Book(title, self.context.advice.as_of, self.language)
        columns = [(self.text(f"handover.column.{name}"), width) for name, width in _COLUMNS]
        rows = []
        for number, (site, *texts) in enumerate(self._trials(), 1):
            cells = [user_cell(site), *(Cell(text) for text in texts)]
            rows.append([Cell(number), *cells, *([Cell("", INPUT)] * _RESULT_COLUMNS)])
        book.table(title, columns, rows)
        return book.content()

    def _trials(self) -> Iterator[tuple[str, ...]]:
        """Site, what is tried, how, what is expected, and the outage and data loss allowed."""
        failures = self.assessment.failures
        for site in self.context.sites:
            if any(cluster.clustered for cluster in self.blueprint.clusters_at(site)):
                yield from (self._trial(site, entry) for entry in ("validation", "drain"))
            yield from (self._failure(failure) for failure in failures if failure.site == site)
            yield from self._guest_trials(site)
            if names := self._named(self._replicated(site)):
                yield from (
                    self._trial(site, name, names) for name in ("test-failover", "planned-failover")
                )
            yield from (self._trial(site, entry) for entry in ("restore", "power-cycle"))

    def _trial(self, site: str, name: str, names: str = "", expected: str = "") -> tuple[str, ...]:
        key = f"handover.trial.{name}"
        expected = expected or self.text(f"{key}.expected")
        if names:
            expected = self.text("handover.trial.of", names=names, said=expected)
        return site, self.text(key), self.text(f"{key}.how"), expected, "", ""

    def _failure(self, failure: Failure) -> tuple[str, ...]:
        procedure = [self.text(f"handover.trial.how.{failure.id}")]
        if conditions := comma_list(condition_words(failure, self.language), self.language):
            procedure.append(self.text("handover.trial.provided", said=conditions))
        expected = fate_words(failure.fates, self.language, self._named)
        if failure.acts:
            expected.append(
                self.text("handover.trial.acts", said=acts_text(failure, self.language))
            )
        return (
            failure.label,
            failure_text(failure, self.language),
            "\n".join(procedure),
            "\n".join(expected),
            *(self._criteria(self._rows_of(failure, measure)) for measure in _LIMITS),
        )

    def _rows_of(self, failure: Failure, measure: Measure) -> Iterator[Row]:
        """The requirements on the workloads that recover from a failure, or ought to."""
        for fate in failure.fates:
            disaster = failure.id in _SITE_LOSS or (fate.site and failure.id != "host")
            for name in fate.workloads:
                row = self.rows.get((name, Event.SITE if disaster else Event.HOST, measure))
                if row is None:
                    continue
                missed = row.status is not Status.MET and failure.id in ("host", *_SITE_LOSS)
                if missed or fate.what in _RECOVERIES:
                    yield row

    def _criteria(self, rows: Iterable[Row]) -> str:
        limits: dict[str, list[str]] = {}
        for row in rows:
            if row.required is not None:
                limit = duration_text(row.required, self.language)
                if row.status is not Status.MET:
                    status = self.text(f"assessment.status.{row.status}")
                    limit = self.text("handover.trial.assessed", limit=limit, status=status)
                limits.setdefault(limit, []).append(row.workload)
        return self._listed(limits)

    def _listed(self, texts: dict[str, list[str]]) -> str:
        return "\n".join(
            self.text("handover.trial.of", names=self._named(names), said=text)
            for text, names in texts.items()
        )

    def _guest_trials(self, site: str) -> Iterator[tuple[str, ...]]:
        """Faults inside the guests that have to be survived, and the quorum of their clusters."""
        workloads = [
            workload
            for _, workload in sorted(self.blueprint.workloads.items())
            if workload.site == site
        ]
        for event in (Event.GUEST, Event.SERVICE):
            names = [
                workload.name
                for workload in workloads
                if any(need.event is event for need in workload.requirements)
            ]
            if names:
                criteria = [
                    self._criteria(
                        filter(None, (self.rows.get((name, event, measure)) for name in names))
                    )
                    for measure in _LIMITS
                ]
                yield *self._trial(site, event, self._named(names))[: -len(_LIMITS)], *criteria
        quorums = ((group_text(workload, self.language), workload.name) for workload in workloads)
        if groups := grouped((text, name) for text, name in quorums if text):
            yield self._trial(site, "guest-quorum", expected=self._listed(groups))

    def _replicated(self, site: str) -> list[str]:
        """Workloads of a site that Hyper-V Replica copies."""
        return [
            workload.name
            for workload in self.context.workloads
            if workload.site == site and (copy := workload.copy)
            if copy.certain and copy.kind == HYPER_V_REPLICA
        ]

    def _named(self, names: Sequence[str]) -> str:
        return comma_list(map(visible, names), self.language)
