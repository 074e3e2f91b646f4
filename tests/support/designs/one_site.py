"""A design of one site with three hosts, built from answers."""

from facts.design import Design, Entity
from facts.question_bank import Value

SITE: dict[str, Value] = {
    "host_release": "2022",
    "host_count": 3,
    "host_trust": "same-domain",
    "shared_storage.fc-san": "yes",
    "persistent_reservation.fc-san": "yes",
}
APP: dict[str, Value] = {
    "site": "Main",
    "product": "other",
    "deployment": "standalone",
    "stateful": "yes",
    "cluster_aware": "no",
    "guest_system": "2022",
    "survive.host": "yes",
    "second_copy.other_host": "no",
}


def one_site(site: dict[str, Value] | None = None, **workloads: dict[str, Value]) -> Design:
    """A site with three hosts that can be a host cluster, and APP or the workloads given."""
    named = workloads or {"APP": {}}
    return Design(
        sites=(Entity("Main", {**SITE, **(site or {})}),),
        workloads=tuple(Entity(name, {**APP, **given}) for name, given in named.items()),
    )
