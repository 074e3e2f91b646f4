"""Reads the backup of a site, and the restore requirement of a workload."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from facts.answers import Answer
from facts.question_bank import UNKNOWN, stated_figure_or_none
from facts.tiers import RESTORE_LIMITS, SURVIVE_CORRUPTION, may_require_restore
from knowledge.estate.blueprint.backup import (
    DAY_S,
    HOST_TIME,
    INTERVAL,
    ISOLATED,
    METHOD,
    OFFSITE_BACKUP,
    RESTORE_RATE,
    RETENTION,
    Backup,
)
from knowledge.estate.blueprint.model import DAILY_CHANGE, Event, Origin, Requirement
from knowledge.estate.planning.offsite import AGE, HOUR_S, LEAD_TIME, THROUGHPUT
from knowledge.estate.planning.reader import Reader, stated_number_or_none


def build_backup(answers: Mapping[str, Answer]) -> Backup:
    """Return the backup of a site; the figures of its off-site copy replace missing figures."""

    def stated_amount(question: str, unit: int = 1) -> int | None:
        amount = stated_number_or_none(answers[question].value)
        return None if amount is None else amount * unit

    is_fetched = stated_amount(RESTORE_RATE) is None and stated_amount(THROUGHPUT) is not None
    return Backup(
        method=str(answers[METHOD].value),
        interval_s=stated_amount(INTERVAL, HOUR_S) or stated_amount(AGE, HOUR_S),
        kept_s=stated_amount(RETENTION, DAY_S),
        restore_mb_s=stated_amount(THROUGHPUT if is_fetched else RESTORE_RATE),
        lead_s=stated_amount(LEAD_TIME, HOUR_S) if is_fetched else 0,
        is_isolated={"yes": True, "no": False}.get(str(answers[ISOLATED].value)),
        host_s=stated_amount(HOST_TIME, HOUR_S),
        changed_percent=stated_figure_or_none(answers[DAILY_CHANGE].value),
        is_change_unknown=answers[DAILY_CHANGE].value == UNKNOWN,
        is_interval_inferred=not stated_amount(INTERVAL) and bool(stated_amount(AGE)),
        is_copied={"yes": True, "no": False}.get(str(answers[OFFSITE_BACKUP].value)),
    )


def corruption_requirement_if_any(reader: Reader) -> Iterator[Requirement]:
    """Yield a workload's requirement to restore destroyed data, if it has one."""
    values = {key: reader.answers[key].value for key in (SURVIVE_CORRUPTION, *RESTORE_LIMITS)}
    if may_require_restore(values):
        rpo, rto, back_to = map(reader.stated_number, RESTORE_LIMITS)
        unknown = tuple(reader.answer_key(key) for key, value in values.items() if value == UNKNOWN)
        yield Requirement(Event.CORRUPTION, Origin.GIVEN, rto, rpo, unknown, back_to)
