"""The kinds of failure that a reader distinguishes, and the ways in which a system recovers."""

from __future__ import annotations

from enum import StrEnum

from knowledge.estate.blueprint.model import Event


class Incident(StrEnum):
    """A kind of failure from the view of one system.

    All but ``OTHER_SITE`` happen at the system's own site.
    """

    HOST = "host"
    BUILDING = "building"
    SITE = "site"
    OTHER_SITE = "other-site"
    MAINTENANCE = "maintenance"
    GUEST = "guest-failure"
    SERVICE = "service-failure"
    ISOLATION = "isolation"
    HOST_IN_MAINTENANCE = "host-in-maintenance"
    BUILDING_AND_HOST = "place-and-host"
    BUILDING_LINE = "line"
    WITNESS = "witness"
    SWITCH = "switch"
    DISK = "disk"
    STORAGE = "storage"
    CONTROLLER = "domain-controller"
    CORRUPTION = "corruption"

    @property
    def event(self) -> Event:
        """The event whose requirements apply to the incident; ``NORMAL`` if no requirement can."""
        return _EVENTS.get(self, Event.NORMAL)


_EVENTS = {
    Incident.HOST: Event.HOST,
    Incident.BUILDING: Event.SITE,
    Incident.SITE: Event.SITE,
    Incident.OTHER_SITE: Event.SITE,
    Incident.MAINTENANCE: Event.MAINTENANCE,
    Incident.GUEST: Event.GUEST,
    Incident.SERVICE: Event.SERVICE,
    Incident.ISOLATION: Event.ISOLATION,
    Incident.CORRUPTION: Event.CORRUPTION,
}


class Way(StrEnum):
    """What becomes of a system after a failure, the mildest first."""

    UNAFFECTED = "unaffected"
    TAKEOVER = "takeover"
    AZURE_ADDRESSES = "azure-addresses"
    """The DHCP server is not recovered, because Azure assigns the addresses of its VMs."""
    RESTART = "restart"
    WAITS = "waits"
    """The system needs no operator, but is usable only when a system that it needs is back."""
    SWITCHOVER = "switchover"
    MANUAL_RESTART = "manual-restart"
    REPLICA_START = "replica-start"
    AZURE_FAILOVER = "azure-failover"
    RESTORE = "restore"
    OPEN = "open"
    PLANNED_STOP = "planned-stop"
    UNNOTICED = "unnoticed"
    UNREACHABLE = "unreachable"
    NO_ROOM = "no-room"
    LACKS_PROVIDER = "lacks-provider"
    DOWN = "down"

    @property
    def severity_rank(self) -> int:
        """The severity of the way, as its position among all ways; 0 is the mildest."""
        return _RANKS[self]

    @property
    def recovers(self) -> bool:
        """Whether the design brings the system back, or never lets it stop.

        For ``OPEN``, both this property and ``stays_down`` are false.
        """
        return self.severity_rank < Way.OPEN.severity_rank

    @property
    def stays_down(self) -> bool:
        """Whether the system is unusable until somebody removes the cause."""
        return self.severity_rank > Way.OPEN.severity_rank

    @property
    def is_manual(self) -> bool:
        """Whether an operator has to bring the system back."""
        return self.recovers and self.severity_rank > Way.WAITS.severity_rank


_RANKS = {way: rank for rank, way in enumerate(Way)}
