"""From a blueprint and its assessment to the model of the picture."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from diagrams.picture.model import Cluster, Line, Service, Site, Texts, Topology
from diagrams.picture.services import services, witness_of
from diagrams.picture.words import text, texts
from facts.question_bank import by_id
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Measure, Status, worst
from knowledge.estate.blueprint import model
from knowledge.estate.blueprint.cable_plan import host_name
from knowledge.estate.blueprint.model import Blueprint, Event
from knowledge.estate.blueprint.parts import PartKind
from knowledge.estate.capacity.failures import FATES, RESTARTS
from knowledge.estate.capacity.site_capacity import Space
from knowledge.tables.storage_space import TB
from knowledge.text.catalogue import phrase
from knowledge.text.estate.outline import hosts_by_location
from knowledge.text.estate.places import building_names
from knowledge.text.explanation import option_label

_GIGABITS = {"below-10": 1, "from-10": 10, "rdma": 10, "rdma-25": 25}
_RESOURCES = (Measure.MEMORY, Measure.PROCESSORS, Measure.DISK)
_MISSED = (Status.NOT_MET, Status.AT_RISK)
_PATHS, _GIGA = 2, 1000


def topology(assessment: Assessment, language: str) -> Topology:
    """Everything that the picture of a design shows."""
    blueprint = assessment.blueprint
    running = services(blueprint, language)
    clusters = {
        name: _cluster(assessment, cluster, language)
        for name, cluster in blueprint.clusters.items()
    }
    sites = {name: _site(assessment, name, clusters, running, language) for name in blueprint.sites}
    return Topology(
        language,
        _headline(assessment, sites, running, language),
        text(f"stamp.{assessment.status}", language),
        assessment.status in _MISSED,
        sites,
        clusters,
        running,
        dict(_lines(assessment, language)),
    )


def _cluster(assessment: Assessment, cluster: model.Cluster, language: str) -> Cluster:
    blueprint, host, storage = assessment.blueprint, cluster.host, cluster.storage
    counts = hosts_by_location(cluster)
    role, first = blueprint.sites[cluster.site].role, cluster.hosts_before + 1
    names = [host_name(role, number) for number in range(first, first + sum(counts))]
    count = " + ".join(map(str, counts))
    kind = "stretched" if cluster.stretched else "failover" if cluster.clustered else "standalone"
    kind = "named" if len(cluster.plan) > 1 else kind
    # a name is cut at its end, but it is the end that tells the clusters of a site apart
    name = {"name": cluster.name, "end": cluster.name.removeprefix(cluster.site)}
    title = texts(f"cluster.{kind}", language, count=1 if count == "1" else count, **name)
    if not cluster.hosts:
        title = texts("cluster.uncounted" + "-standalone" * (not cluster.clustered), language)
    if cluster.undecided:
        title = (*(text("cluster.open", language, title=form) for form in title), title[-1])
    memory = host.installed_memory_gb or host.memory_gb
    figures = [text("cores", language, count=host.cores)] if host.cores else []
    figures += [f"{memory:,} GB"] if memory else []
    size = text("comma", language).join(figures)
    capacity = _terabytes([assessment.capacities[cluster.name].space], language)
    resiliency = storage.resiliency and option_label(
        "pool_resiliency", storage.resiliency, language
    )
    return Cluster(
        cluster.name,
        cluster.site,
        title,
        (text("each", language, size=size), size) if size and count != "1" else (size,),
        cluster.clustered,
        (tuple(names[: counts[0]]), tuple(names[counts[0] :]))[: len(counts)],
        storage.array or storage.kind,
        texts(f"storage.{storage.array or storage.kind}", language)
        or texts("storage.none", language),
        (text("comma", language).join(filter(None, (*capacity[:1], resiliency))), *capacity),
        witness_of(cluster.witness, title[0], of_hosts=True),
        blueprint.choice("replica_broker", cluster.site).option == "broker",
        _shortage(assessment, cluster.name, language),
    )


def _shortage(assessment: Assessment, cluster: str, language: str) -> Texts:
    rows = [
        row
        for row in assessment.rows
        if row.cluster == cluster and row.measure in _RESOURCES and row.status in _MISSED
    ]
    if not rows:
        return ()
    names = dict.fromkeys(phrase(f"assessment.measure.{row.measure}", language) for row in rows)
    status = worst(row.status for row in rows)
    return texts(f"fate.{status}", language, fate=text("comma", language).join(names))


def _terabytes(spaces: Sequence[Space], language: str) -> Texts:
    """The capacity of the volumes, or the required capacity if that is unknown."""
    if all(space.offered for space in spaces):
        return (_as_tb(sum(space.offered or 0 for space in spaces)),)
    if not any(space.needed.disks for space in spaces):
        return ()
    return texts("needs", language, size=_as_tb(sum(space.needed.most for space in spaces)))


def _as_tb(size: int) -> str:
    return f"{size / TB:,.{1 if size < 10 * TB else 0}f} TB"


def _site(
    assessment: Assessment,
    name: str,
    clusters: Mapping[str, Cluster],
    running: Sequence[Service],
    language: str,
) -> Site:
    blueprint = assessment.blueprint
    own = blueprint.clusters_at(name)
    first, role = own[0], blueprint.sites[name].role
    ports = [port for cluster in own for port in cluster.host.ports if port.switch]
    # Ports that are still open count as the pair which the failure drill assumes.
    paths = max((port.switch for port in ports), default=1 if first.hosts == 1 else _PATHS)
    paths = 1 if "guest-service" in first.single_networks else min(paths, _PATHS)
    gigabits = max((_GIGABITS.get(port.speed, 0) for port in ports), default=0)
    speed = f"{gigabits} GbE" if gigabits else ""
    release = by_id("site")["host_release"].words.get(first.host.release, {}).get(language, "")
    has_recovery_site = any(site.role == "dr" for site in blueprint.sites.values())
    roles = texts(f"role.{role}", language) if has_recovery_site else ()
    roles = tuple(label for label in roles if label.casefold() != name.casefold())
    spaces = [assessment.capacities[cluster.name].space for cluster in own]
    mirror = "s2d" if first.campus else first.storage.replication or "none"
    switches = texts("switches", language, count=paths)
    return Site(
        name,
        (text("comma", language).join(filter(None, (*roles, release))), *roles),
        tuple(clusters[cluster.name] for cluster in own),
        paths,
        1 if "iscsi-host" in first.single_networks else _PATHS,
        (text("comma", language).join(filter(None, (switches[0], speed))), speed or switches[0]),
        _terabytes(spaces, language) if first.storage.array else (),
        texts(f"mirror.{'asynchronous' if 'asynchronous' in mirror else mirror}", language),
        any(
            part.kind is PartKind.LOAD_BALANCER and part.place.site == name
            for part in blueprint.parts_of(name)
        ),
        building_names(blueprint.sites[name], language),
    )


def _lines(assessment: Assessment, language: str) -> Iterator[tuple[frozenset[str], Line]]:
    for ends, link in assessment.blueprint.links.items():
        ways = [line for line in assessment.lines if {line.source, line.target} == ends]
        needed = max((line.line_needed for line in ways), default=0)
        guessed = any(line.rests_on_a_guess for line in ways)
        key = "line.guessed" if guessed else "line.needed"
        note = texts(key, language, speed=_speed(needed)) if needed else ()
        rows = (row for row in assessment.rows if row.link == link.name)
        short = any(row.measure is Measure.BANDWIDTH and row.status in _MISSED for row in rows)
        if not link.connected:
            yield ends, Line(text("line.none", language), ())
        else:
            speed = _speed(link.mbps) if link.mbps else text("line", language)
            yield ends, Line(speed, note, bool(link.mbps), short)


def _speed(mbps: int) -> str:
    return f"{mbps} Mbps" if mbps < _GIGA else f"{round(mbps / _GIGA, 1):g} Gbps"


def _headline(
    assessment: Assessment, sites: Mapping[str, Site], running: Sequence[Service], language: str
) -> Texts:
    """What is built, and how it is protected as far as the assessment confirms that."""
    blueprint = assessment.blueprint
    used = [
        cluster for cluster in blueprint.clusters.values() if blueprint.workloads_on(cluster.name)
    ]
    if not used:
        return texts("headline.empty", language)
    first, homes = used[0], {cluster.site for cluster in used}
    on_used = (vm for cluster in used for vm in blueprint.machines_on(cluster.name))
    machines = sum(vm.certain and not vm.copied for vm in on_used)
    figures = {
        "count": sum(cluster.hosts or 0 for cluster in used),
        "machines": text("machines", language, count=machines),
        "storage": sites[first.site].clusters[0].storage_title[0],
        "clusters": len(used),
        "sites": len(homes),
    }
    kind = "stretched" if first.stretched else "cluster" if first.clustered else "standalone"
    kind = "sites" if len(homes) > 1 else "clusters" if used[1:] else kind
    kind = kind if all(cluster.hosts for cluster in used) else "uncounted"
    platforms = texts(f"headline.{kind}", language, **figures)
    protection = _protection(assessment, running, language)
    both = (
        text("headline", language, platform=platform, protection=protection)
        for platform in platforms
    )
    return (*both, *platforms) if protection else platforms


def _protection(assessment: Assessment, running: Sequence[Service], language: str) -> str:
    blueprint = assessment.blueprint
    targets = {_target(blueprint, service) for service in running} - {""}
    if len(targets) == 1 and (target := next(iter(targets))):
        if target in blueprint.sites:
            return text("headline.copies", language, site=target)
        return text(f"headline.{target.removeprefix('/')}", language)
    hosts = [failure for failure in assessment.failures if failure.id == "host"]
    met = all(row.status is Status.MET for row in assessment.rows if row.event is Event.HOST)
    by_itself = all(FATES.index(failure.worst) <= FATES.index(RESTARTS) for failure in hosts)
    if hosts and met and by_itself:
        return text("headline.any-host", language)
    copied = all(service.copy and service.copy.cluster == service.cluster for service in running)
    return text("headline.in-site", language) if copied else ""


def _target(blueprint: Blueprint, service: Service) -> str:
    """The site or the place, marked by a slash, to which a service is copied."""
    if service.copy is None or service.place:
        return f"/{service.place}" if service.copy else ""
    site = blueprint.clusters[service.copy.cluster].site
    return "" if site == blueprint.clusters[service.cluster].site else site
