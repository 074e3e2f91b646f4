"""The text alternative of the picture: plain text, a line for each element."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import product

from diagrams.picture.effects import Effect, Incident
from diagrams.picture.model import ARRAYS, Cluster, Member, Service, Site, Topology, Witness
from diagrams.picture.overview_plan import RECEIVED
from diagrams.picture.paging import Overview, Page
from diagrams.picture.picture import Picture
from diagrams.picture.rows import Band
from diagrams.picture.words import text, texts
from facts.visible_text import visible
from knowledge.estate.blueprint.parts import ALTERNATE, PartKind
from knowledge.estate.capacity.failures import Failure
from knowledge.text.catalogue import phrase

_MAX_NAMES = 4


def describe(picture: Picture, index: int = 0) -> str:
    """A page below its headline."""
    topology, words = picture.topology, Describer(picture.topology)
    lines = [words.aside(picture.headline(index)[0], [topology.stamp])]
    page = picture.pages[index] if picture.pages else None
    if isinstance(page, Overview):
        lines += _overview(words, page)
    elif page:
        lines += _page(words, page, None)
    return "\n".join(map(visible, lines))


def describe_failure(picture: Picture, failure: Failure) -> str:
    """What fails and who has to act, then the page with what becomes of each band."""
    incident = Incident(picture.assessment, failure, picture.language)
    page = picture.pages[picture.page_of(failure)]
    assert isinstance(page, Page)
    lines = [incident.title()[0], incident.acts()[0]]
    lines += _page(Describer(picture.topology), page, incident)
    return "\n".join(map(visible, lines))


class Describer:
    """Plain phrases for the things of a topology, in its language."""

    def __init__(self, topology: Topology) -> None:
        self.topology, self.language = topology, topology.language

    def text(self, key: str, **values: object) -> str:
        """The text of a wording key."""
        return phrase(key, self.language, **values)

    def series(self, parts: Iterable[str]) -> str:
        """Join the non-empty parts with commas."""
        return text("comma", self.language).join(filter(None, parts))

    def aside(self, name: str, details: Iterable[str]) -> str:
        """A name with details in brackets."""
        joined = self.series(detail for detail in details if detail != name)
        return self.text("description.aside", name=name, details=joined) if joined else name

    def line(self, name: str, details: Iterable[str]) -> str:
        """A line with a name and its details."""
        joined = self.text("description.join").join(filter(None, details))
        return self.text("description.line", name=name, details=joined)

    def names(self, names: Sequence[str]) -> str:
        """The first few, and how many more."""
        first, more = self.series(names[:_MAX_NAMES]), len(names) - _MAX_NAMES
        return self.text("description.and-more", names=first, count=more) if more > 0 else first

    def machines(self, count: int) -> str:
        """A count of machines in words."""
        return text("machines", self.language, count=count)

    def members(self, members: Sequence[Member]) -> str:
        """Machines by name, each with its state."""
        return self.names(
            [
                self.aside(member.label[0], [self.text(f"description.state.{member.state}")])
                for member in members
            ]
        )

    def hosts(self, cluster: Cluster) -> list[str]:
        """The hosts of each location."""
        spans = [
            f"{hosts[0]} – {hosts[-1]}" if hosts[_MAX_NAMES:] else self.series(hosts)
            for hosts in cluster.hosts
        ]
        if len(spans) == 1:
            return spans
        names = self.topology.sites[cluster.site].buildings
        return [self.line(name, [span]) for name, span in zip(names, spans, strict=True)]

    def storage(self, cluster: Cluster) -> str:
        """The storage of a cluster with its size; an array is that of the whole site."""
        site = self.topology.sites[cluster.site]
        if cluster.storage not in ARRAYS:
            return self.aside(cluster.storage_title[0], cluster.storage_note[:1])
        key = "description.storage-paths" + ".one" * (site.storage_paths == 1)
        paths = self.text(key, count=site.storage_paths)
        return self.aside(cluster.storage_title[0], [*site.array[:1], paths])

    def witness(self, witness: Witness | None) -> str:
        """Its kind and where it stands; empty for none."""
        return self.text(f"description.witness.{witness.place}") if witness else ""

    def shared_disks(self, service: Service) -> str:
        """The storage of a guest cluster; empty for none."""
        kind = service.shared_disks
        return self.text("description.shared-disks", kind=kind) if kind else ""

    def copy(self, service: Service) -> str:
        """Where its second copy is, and how it gets there; empty for none."""
        if (copy := service.copy) is None:
            return ""
        target = self.topology.target_site(service) or copy.cluster
        if copy.place or copy.cluster == service.cluster:
            target = self.text(f"description.place.{copy.place or 'host'}")
        how = self.aside(copy.label[0], copy.detail[:1])
        return self.text("description.copy", target=target, how=how)

    def protection(self, service: Service) -> tuple[str, ...]:
        """The service's method, shared disks, witness and copies."""
        witness, disks = self.witness(service.witness), self.shared_disks(service)
        backup = [self.copy(replace(service, copy=service.backup))] if service.backup else []
        return service.method[0], disks, witness, self.copy(service), *backup


def _overview(words: Describer, page: Overview) -> Iterator[str]:
    topology, names = (
        words.topology,
        [it.name for card in page.cards for it in card.sites if not it.place],
    )
    for site in (topology.sites[name] for name in names):
        own = topology.services_at(site.name)
        details = [
            words.aside(cluster.title[0], cluster.storage_title[:1]) for cluster in site.clusters
        ]
        details.append(words.machines(sum(service.machines for service in own)) if own else "")
        details += [
            words.aside(text("copied-to", words.language, site=target), [words.machines(count)])
            for target, count in topology.copies_from(site.name).items()
        ]
        yield words.line(words.aside(site.name, site.role[:1]), details)
    for cell in (it for block in page.blocks for it in block.cells if it.kind == RECEIVED):
        for service in cell.services:
            if service.kind == "replica" or service.place:
                yield words.line(
                    service.title[0], [words.copy(replace(service, copy=service.outward))]
                )
    for block in page.blocks:
        beside = (site for card, _, _ in block.sides for site in card.sites)
        for hub, site in product(block.hub.sites, beside):
            yield from _line(words, hub.name, site.name)


def _page(words: Describer, page: Page, incident: Incident | None) -> Iterator[str]:
    for side in filter(None, (page.left, page.right)):
        site = words.topology.site_of(side[0].name)
        yield (
            words.aside(site.name, side[0].title[:1])
            if site.place
            else _site(words, site, incident)
        )
        for cluster in side:
            yield from () if site.place else [_cluster(words, cluster, incident)]
            for band in sorted(page.bands, key=lambda band: band.row):
                if band.cluster == cluster.name:
                    yield from _band(words, band, incident)
    if page.right:
        yield from _line(words, page.left[0].site, page.right[0].site)


def _site(words: Describer, site: Site, incident: Incident | None) -> str:
    details = [site.switches[0], text("load-balancer", words.language) * site.load_balancer]
    details += [text("place.off-site", words.language)] * bool(site.outside(PartKind.BACKUP))
    if any(part.kind is PartKind.USB_SERVER for part in site.equipment):
        details.append(text("usb-server", words.language))
    if any(part.of == ALTERNATE for part in site.parts(PartKind.WITNESS)):
        details.append(text("witness.alternate", words.language))
    if site.stretched:
        details += [
            words.text("description.buildings"),
            words.text("description.mirrored", how=site.mirrored[0]),
        ]
    if incident and incident.id == "site" and incident.takes_frame(site.name, 0):
        details.insert(0, text("failure.lost", words.language))
    return words.line(words.aside(site.name, site.role[:1]), details)


def _cluster(words: Describer, cluster: Cluster, incident: Incident | None) -> str:
    details = [
        *words.hosts(cluster),
        cluster.size[0],
        words.storage(cluster),
        *cluster.shortage[:1],
    ]
    details += [words.witness(cluster.witness)]
    details += [text("legend.broker", words.language)] * cluster.broker
    details += incident.votes(cluster.name)[:1] if incident else ()
    return words.line(cluster.title[0], details)


def _band(words: Describer, band: Band, incident: Incident | None) -> Iterator[str]:
    """A line for a named service, and one for those counted that are protected alike."""
    if band.received:
        names = words.names([service.title[0] for service in band.services])
        copies = text("rest.held", words.language, count=band.machines)
        members = band.copies[0].members if band.named else ()
        yield words.line(names, [copies, words.members(members)])
        return
    alike: dict[tuple[str, ...], list[Service]] = {}
    for service in band.services:
        effect = incident.effect(service.cluster, service.workloads) if incident else None
        details = (*words.protection(service), _effect(words, effect) if effect else "")
        alike.setdefault(details, []).append(service)
    for details, services in alike.items():
        machines = words.machines(sum(service.machines for service in services))
        if band.named and services[0].is_group:
            machines = words.members(services[0].members)
        yield words.line(
            words.names([service.title[0] for service in services]), [machines, *details]
        )
    if band.kept:
        yield text("rest.held", words.language, count=len(band.kept_copies))


def _effect(words: Describer, effect: Effect) -> str:
    verdict = effect.verdict
    what = words.aside(verdict.achieved[0], verdict.required[:1])
    marked = (*texts(f"fate.{verdict.mark}", words.language, fate=what), what)[0]
    return words.series((effect.besides, marked))


def _line(words: Describer, first: str, second: str) -> Iterator[str]:
    if line := words.topology.lines.get(frozenset((first, second))):
        ends = words.text("description.between", first=first, second=second)
        yield words.line(ends, [line.speed, *line.note[:1]])
