"""The release of a recovery site that a method adds, and what that asks of the old hosts."""

from __future__ import annotations

from facts.design import Entity
from facts.question_bank import UNKNOWN, Value
from facts.releases import HOST_RELEASES
from knowledge.search.changes import Change, changes_at_site
from knowledge.tables.windows_releases import is_supported_and_not_near_end

_RELEASE, _LATEST = "host_release", HOST_RELEASES[-1]
_SHARING_A_VM_VERSION = HOST_RELEASES[HOST_RELEASES.index("2016") :]
"""The releases whose VMs run on the latest too (``replica-host-runs-the-machine-version``)."""


def new_recovery_site(name: str, home: Entity, as_of: str) -> Entity:
    """Return a site with the release of ``home``, or with the latest if that one's support ends.

    If no VM runs on both, it keeps the old release, so that our choice does not refuse the method.
    """
    release = home.answers.get(_RELEASE, UNKNOWN)
    if _is_ending(release, as_of) and release in _SHARING_A_VM_VERSION:
        release = _LATEST
    return Entity(name, {"role": "dr", _RELEASE: release})


def upgrade_for_new_site(home: Entity, as_of: str) -> tuple[Change, ...]:
    """Return the upgrade without which VMs could not fail over to new hosts and back, if any."""
    release = home.answers.get(_RELEASE, UNKNOWN)
    if _is_ending(release, as_of) and release not in _SHARING_A_VM_VERSION:
        return tuple(changes_at_site(home.name, {_RELEASE: _LATEST}))
    return ()


def _is_ending(release: Value, as_of: str) -> bool:
    return release in HOST_RELEASES and not is_supported_and_not_near_end(str(release), as_of)
