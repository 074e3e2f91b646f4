"""Storage Spaces Direct over two places: the campus cluster of 2025, and what it takes."""

from __future__ import annotations

from knowledge.decisions import BY_STORAGE_REPLICA, NO_USABLE_STORAGE, About
from knowledge.rules import (
    NO,
    YES,
    Above,
    AtLeast,
    Below,
    Finding,
    FromRecord,
    Predicate,
    ReleaseBefore,
    ReleaseFrom,
    Stage,
    Task,
    in_stage,
    one_of,
    rule,
    unlike,
    when,
)
from knowledge.storage_refusals import StorageRefusal, refusal_rules
from knowledge.terms import DISCOURAGED, INAPPLICABLE, INFO, NOT_SUPPORTED, WARNING

_FROM = FromRecord("campus-cluster-from-2025", "from_release")
_FOUR = FromRecord("campus-volumes-keep-four-copies", "hosts")
_BY_STORAGE_REPLICA = one_of(*BY_STORAGE_REPLICA)
_IN_TWO_PLACES: dict[str, Predicate] = {"shared_storage_s2d": YES, "witness_two_places": YES}
_CAMPUS: dict[str, Predicate] = {
    "host_storage_chosen": one_of("s2d"),
    "witness_two_places": YES,
    "host_cluster_chosen": YES,
}


_ROOMS = "campus-cluster-has-as-many-hosts-in-each-room"
_REFUSALS: tuple[tuple[str, dict[str, Predicate], str, str], ...] = (
    (
        "campus_cluster_needs_a_later_release",
        {"host_release": ReleaseBefore(_FROM)},
        "s2d-over-two-places",
        "campus-cluster-from-2025",
    ),
    (
        "storage_replica_does_not_stretch_s2d",
        {"places_replication": _BY_STORAGE_REPLICA},
        "s2d-with-storage-replica",
        "s2d-not-in-a-stretched-cluster",
    ),
    (
        "campus_cluster_takes_no_hard_disks",
        {"s2d_media": one_of("hdd-and-cache")},
        "campus-with-hard-disks",
        "campus-cluster-takes-flash",
    ),
    (
        "campus_cluster_takes_as_many_hosts_in_each_room",
        {"nodes_odd": YES},
        "campus-with-odd-hosts",
        _ROOMS,
    ),
    (
        "campus_cluster_has_ten_hosts_at_most",
        {"host_count": Above(FromRecord(_ROOMS, "most_hosts"))},
        "campus-with-too-many-hosts",
        _ROOMS,
    ),
)
"""Rule, condition, the finding that reports it where no other storage is left, and record."""

POSSIBLE = (
    *refusal_rules(
        *(
            StorageRefusal(name, "s2d", _IN_TWO_PLACES, cause, finding, record)
            for name, cause, finding, record in _REFUSALS
        )
    ),
    *in_stage(
        Stage.LAYOUT,
        rule(
            "topology_page_stretches_s2d",
            when(places_replication=_BY_STORAGE_REPLICA, **_IN_TWO_PLACES, **NO_USABLE_STORAGE),
            then=Finding(id="s2d-stretch-described", severity=INFO),
            cites="topology-page-has-an-s2d-stretch-cluster",
        ),
    ),
)


SETTING_UP = in_stage(
    Stage.LAYOUT,
    rule(
        "campus_cluster_needs_an_update",
        when(host_release=ReleaseFrom(_FROM), **_CAMPUS),
        then=Task(id="install-campus-update"),
        cites="campus-cluster-from-2025",
    ),
    rule(
        "rooms_become_racks_of_the_cluster",
        when(**_CAMPUS),
        then=Task(id="define-rooms-as-racks"),
        cites="campus-cluster-has-two-racks",
    ),
    rule(
        "campus_cluster_has_no_cache",
        when(**_CAMPUS),
        then=Task(id="confirm-campus-equipment"),
        cites="campus-cluster-has-no-cache",
    ),
    rule(
        "four_copies_are_asked_for_by_name",
        then=About("pool_resiliency", "four-copy-mirror").task(
            "create-s2d-volumes-with-four-copies"
        ),
        cites="four-copies-are-asked-for-by-name",
    ),
    rule(
        "campus_cluster_reads_in_its_own_room",
        when(**_CAMPUS),
        then=Finding(id="reads-stay-in-the-room", severity=INFO),
        cites="campus-cluster-reads-the-nearest-copy",
    ),
    rule(
        "rooms_of_a_campus_are_near",
        when(places_round_trip=unlike("up-to-1"), **_CAMPUS),
        then=Finding(id="rooms-too-far-apart", severity=WARNING),
        cites="campus-cluster-within-1-ms",
    ),
)


VOLUMES = in_stage(
    Stage.LAYOUT,
    rule(
        "two_rooms_do_not_share_three_copies_or_parity",
        when(witness_two_places=YES),
        then=tuple(
            About("pool_resiliency", option).objection(INAPPLICABLE)
            for option in ("three-way-mirror", "dual-parity")
        ),
        cites="campus-volumes-have-two-or-four-copies",
    ),
    rule(
        "two_copies_may_not_survive_a_room",
        when(
            witness_two_places=YES,
            host_count=AtLeast(FromRecord("two-copies-of-a-campus-cluster", "hosts")),
        ),
        then=About("pool_resiliency", "two-way-mirror").objection(DISCOURAGED),
        cites="two-copies-of-a-campus-cluster",
    ),
    rule(
        "four_copies_are_for_two_places",
        when(witness_two_places=NO),
        then=About("pool_resiliency", "four-copy-mirror").objection(INAPPLICABLE),
        cites="campus-cluster-from-2025",
    ),
    rule(
        "four_copies_need_a_later_release",
        when(host_release=ReleaseBefore(_FROM)),
        then=About("pool_resiliency", "four-copy-mirror").objection(NOT_SUPPORTED),
        cites="campus-cluster-from-2025",
    ),
    rule(
        "four_copies_need_two_hosts_in_each_room",
        when(host_count=Below(_FOUR)),
        then=About("pool_resiliency", "four-copy-mirror").objection(INAPPLICABLE),
        cites="campus-volumes-keep-four-copies",
    ),
    rule(
        "four_copies_survive_a_room_and_a_host",
        when(witness_two_places=YES, host_count=AtLeast(_FOUR)),
        then=About("pool_resiliency", "four-copy-mirror").merit(),
        cites="campus-volumes-keep-four-copies",
    ),
)

WHAT_IT_BRINGS = in_stage(
    Stage.COPIES,
    rule(
        "campus_cluster_survives_the_loss_of_a_room",
        when(survive_site=YES, target_kind=unlike("other-site"), **_CAMPUS),
        then=About("second_copy", "stretched-cluster").merit(),
        cites="campus-cluster-survives-a-room",
    ),
)

_SIXTEEN = FromRecord("s2d-at-most-16-servers", "most_hosts")
CLUSTER_SETS = in_stage(
    Stage.LAYOUT,
    *(
        rule(
            name,
            when(shared_storage_s2d=YES, host_count=Above(_SIXTEEN)),
            then=Finding(id=finding, severity=INFO),
            cites=tuple(records),
        )
        for name, finding, *records in (
            (
                "cluster_set_joins_several_pools",
                "cluster-set",
                "cluster-sets-join-clusters",
                "cluster-sets-have-no-future",
            ),
            ("cluster_set_is_no_way_on_2025", "no-cluster-set", "cluster-sets-deprecated-2025"),
        )
    ),
)

RULES = (*POSSIBLE, *SETTING_UP, *VOLUMES, *WHAT_IT_BRINGS, *CLUSTER_SETS)
