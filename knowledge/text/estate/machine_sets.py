"""Names a set of machines in a sentence or a cell: exactly, and with a count if it is no list.

The names are those of ``systems.py``, put in as they were typed: whoever shows them escapes them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import islice
from math import inf

from facts.design import Entity
from facts.question_bank import by_id
from facts.releases import WINDOWS_SERVER
from facts.tiers import QUESTION as TIER
from facts.twin_names import plain_name
from knowledge.estate.blueprint.model import Blueprint, Workload
from knowledge.text.catalogue import LANGUAGES, first_phrase, listed, phrase
from knowledge.text.estate.places import cluster_name
from knowledge.text.estate.systems import is_named, kind_name, listed_machine, system_of
from knowledge.text.releases import release_range, release_words
from knowledge.text.sentences import capitalised, comma_list

_OUR_WORDS_FIRST = ("all", "except", "tier-but", "site", "cluster", "servers")
_MAX_TEXT = 90
"""Characters of names that still read well in a sentence or a cell."""
_FEW, _SEVERAL, _MAX_EXCEPTIONS = 4, 12, 2


def vm_count(count: int, language: str) -> str:
    """A number of virtual machines with its unit."""
    key = "machine_sets.count.one" if count == 1 else "machine_sets.count"
    return phrase(key, language, count=f"{count:,}")


def enumeration(names: Iterable[str], language: str) -> str:
    """Names as a sentence lists them; empty without any."""
    names = list(names)
    last = "machine_sets.and" if names[2:] else "machine_sets.pair"
    return listed(names, language, last) if names else ""


def tier_name(blueprint: Blueprint, workload: Workload) -> str:
    """The tier of a workload; empty if it has none."""
    return str(blueprint.entities[workload.name].answers.get(TIER, ""))


def subjects_name(
    blueprint: Blueprint,
    names: Iterable[str],
    language: str,
    kind: str = "workload",
    *,
    start: bool = False,
) -> str:
    """Workloads by their machines; many sites or machines by their number; the rest by name.

    ``kind`` says what the names are, since a site and a workload may have the same.
    """
    unique = tuple(dict.fromkeys(filter(None, names)))
    if not unique:
        return phrase("entity.design", language)
    if kind == "workload" and all(name in blueprint.workloads for name in unique):
        workloads = [blueprint.workloads[name] for name in unique]
        return machines_name(blueprint, workloads, language, start=start)
    if kind == "machine" and len(unique) > _FEW:
        return vm_count(len(unique), language)
    if len(unique) > _FEW and blueprint.sites.keys() >= set(unique):
        others = [site for site in blueprint.sites if site not in unique]
        if len(others) <= _MAX_EXCEPTIONS:
            key = "machine_sets.sites-except" if others else "machine_sets.sites"
            text = phrase(key, language, name=enumeration(others, language), count=len(unique))
            return capitalised(text) if start else text
    if kind == "site":  # a finding or a setting may be about one cluster of a site
        unique = tuple(
            name
            if name in blueprint.sites or name not in blueprint.clusters
            else cluster_name(blueprint, name, language)
            for name in unique
        )
    return enumeration(unique, language)


def machines_name(
    blueprint: Blueprint,
    workloads: Iterable[Workload],
    language: str,
    *,
    start: bool = False,
    counted: bool = False,
) -> str:
    """A few systems by name; else what only these machines share; else their number.

    At the ``start`` of a cell or sentence, words of ours get a capital. Names that stand for
    more than one machine each may be ``counted`` too.
    """
    chosen = {workload.name: workload for workload in workloads}
    own = [chosen[name] for name in sorted(chosen)]
    others = [other for name, other in blueprint.workloads.items() if name not in chosen]
    key, name = _description(blueprint, own, others, language)
    count = sum(len(workload.own_machines) for workload in own)
    if key == "names":
        name = (
            capitalised(name)
            if start and own and _role_phrase(blueprint, own[0], language)
            else name
        )
        vms = vm_count(count, language)
        several = counted and count > len(_names(blueprint, own, others, language))
        return phrase("documents.join.of", language, what=name, who=vms) if several else name
    keys = [f"machine_sets.{key}.start"] * start + [f"machine_sets.{key}"]
    text = first_phrase(keys, language, name=name, vms=vm_count(count, language))
    return capitalised(text) if start and key in _OUR_WORDS_FIRST else text


def _description(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> tuple[str, str]:
    """The key of the wording, and the name in it."""
    if others and (role := _role_at_sites(blueprint, own, others, language)):
        return "role", role
    if others and (servers := _servers(blueprint, own, others, language)):
        return "servers", servers
    names = _names(blueprint, own, others, language)
    brief = bool(names) and sum(map(len, names)) <= _MAX_TEXT
    if len(names) == 1 or (brief and len(names) <= _MAX_EXCEPTIONS):
        return "names", enumeration(names, language)
    if not others:
        return "all", ""
    shared = next(_shared(blueprint, own, others, language), None)
    # host names say less than their product
    better = ("tier",) if any(is_named(blueprint, it) for it in own) else ("tier", "product")
    if brief and len(names) <= _FEW and not (shared and shared[0] in better):
        return "names", enumeration(names, language)
    if shared:
        return shared
    if but := _exceptions(blueprint, own, others, language):
        return "except", but
    in_tiers = _in_tiers(blueprint, own, others, language)
    product = len({workload.product for workload in own}) == 1 and own[0].product != "other"
    is_short = brief and len(names) <= _SEVERAL // 2
    if 0 < len(names) <= _SEVERAL and (is_short or not (in_tiers or product)):
        return "names", enumeration(names, language)
    if in_tiers and (in_tiers[0] == "tier-but" or not product):
        return in_tiers
    return _of_product(own, others, language) if product else _counted(own, others)


def _of_product(
    own: Sequence[Workload], others: Sequence[Workload], language: str
) -> tuple[str, str]:
    """Some machines of a product, with the system that tells them from its other machines."""
    name, (system, *further) = kind_name(own, language), {it.guest_system for it in own}
    rest = {other.guest_system for other in others if other.product == own[0].product}
    if rest and system in WINDOWS_SERVER and system not in rest and not further:
        release = release_words(system, language)
        name = phrase("machine_sets.product-on", language, name=name, system=release)
    return "product", name


def _counted(own: Sequence[Workload], others: Sequence[Workload]) -> tuple[str, str]:
    """Their number, with their site if that tells them from others."""
    site, *elsewhere = {workload.site for workload in own}
    is_telling = not elsewhere and any(other.site != site for other in others)
    return ("some-at", site) if is_telling else ("some", "")


def _exceptions(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> str:
    """The other machines, if few words name them."""
    names = [] if others[_SEVERAL:] else _names(blueprint, others, own, language)
    few = enumeration(names, language) if len(names) <= _MAX_EXCEPTIONS else ""
    return _servers(blueprint, others, own, language) or few


def is_listed_by_role(blueprint: Blueprint, workloads: Sequence[Workload]) -> bool:
    """Whether a list has only the word for their role, such as "Domain controller", as system."""
    return all(
        listed_machine(blueprint, workload, vm)
        and system_of(blueprint, workload, vm).casefold() in _role_words(workload.product)
        for workload in workloads
        for vm in workload.own_machines
    )


@cache
def _role_words(product: str) -> frozenset[str]:
    words = (first_phrase([f"screens.role.{product}"], language) for language in LANGUAGES)
    return frozenset(word.casefold() for word in words if word)


def _servers(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> str:
    """All machines of a role that have only their host names, as in "the 3 file servers".

    If other sites have some too, it names their own.
    """
    product, sites = own[0].product if own else "", {workload.site for workload in own}
    if any(workload.product != product for workload in own):
        return ""
    elsewhere = {other.site for other in others if other.product == product}
    pairs = [(workload, vm) for workload in own for vm in workload.own_machines]
    has_names = any(is_named(blueprint, workload) for workload in own)
    if not pairs[1:] or elsewhere & sites or (has_names and not is_listed_by_role(blueprint, own)):
        return ""
    name = first_phrase([f"machine_sets.servers.{product}"], language, n=f"{len(pairs):,}")
    if not (name and elsewhere):
        return name
    ordered = (site for site in blueprint.sites if site in sites)
    where = subjects_name(blueprint, ordered, language, "site")
    return phrase("machine_sets.role.at", language, name=name, sites=where)


def _role_at_sites(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> str:
    """All machines of one product at several sites, if nobody has named any; else empty."""
    sites = {workload.site for workload in own}
    if len(sites) == 1 or len({workload.product for workload in own}) != 1:
        return ""
    product = own[0].product
    entities = (blueprint.entities[workload.name] for workload in own)
    if any(other.product == product and other.site in sites for other in others) or not all(
        entity.has_role_name and not entity.machines for entity in entities
    ):
        return ""
    name = (
        phrase("screens.role.other", language) if product == "other" else kind_name(own, language)
    )
    if len(sites) == len(blueprint.sites):
        return phrase("machine_sets.role.everywhere", language, name=name)
    ordered = [site for site in blueprint.sites if site in sites]
    where = subjects_name(blueprint, ordered, language, "site")
    return phrase("machine_sets.role.at", language, name=name, sites=where)


def _in_tiers(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> tuple[str, str] | None:
    """Whole tiers but for a system or two; else a part of one tier."""
    ranked = sorted(own, key=partial(urgency, blueprint))
    tiers = list(dict.fromkeys(tier_name(blueprint, workload) for workload in ranked))
    if "" in tiers:
        return None
    name = _tiers_text(tiers, language)
    rest = [other for other in others if tier_name(blueprint, other) in tiers]
    outside = [*own, *(other for other in others if tier_name(blueprint, other) not in tiers)]
    exceptions = [] if rest[_SEVERAL:] else _names(blueprint, rest, outside, language)
    if _servers(blueprint, rest, own, language):
        exceptions = [phrase(f"machine_sets.the.{rest[0].product}.many", language)]
    if 0 < len(exceptions) <= _FEW:
        but = enumeration(exceptions, language)
        return "tier-but", phrase("machine_sets.tier-except", language, name=name, but=but)
    return None if tiers[1:] else ("in-tier", name)


def _tiers_text(tiers: Sequence[str], language: str) -> str:
    """Tiers with the word for them, unless their names have it."""
    quoted = (phrase("machine_sets.quoted", language, name=own) for own in tiers)
    names = listed(quoted, language, "machine_sets.quoted.and", "machine_sets.quoted.next")
    word = phrase("machine_sets.tier-word", language)
    key = "bare" if all(word in tier.lower() for tier in tiers) else "many" if tiers[1:] else "one"
    return phrase(f"machine_sets.tier-name.{key}", language, name=names)


def systems_text(systems: Iterable[str], language: str) -> str:
    """The systems of some machines, each once, with its number of machines if that is not one."""
    counts = Counter(systems)
    return comma_list(
        (
            phrase("documents.join.of", language, what=name, who=count) if count > 1 else name
            for name, count in counts.most_common()
        ),
        language,
    )


def _releases_text(systems: Iterable[str], language: str) -> str:
    """Releases of Windows Server, as the question bank writes them, from the first to the last."""
    words = by_id("workload")["guest_system"].words
    present = set(systems)
    first, *later = (release_words(system, language) for system in words if system in present)
    return release_range(first, later[-1], language, oldest=False, newest=False) if later else first


def _names(
    blueprint: Blueprint, workloads: Sequence[Workload], others: Sequence[Workload], language: str
) -> list[str]:
    """The shortest names that mean only these machines; none if they are too many or lack some."""
    entities = (blueprint.entities[workload.name] for workload in workloads)
    if next(islice(filter(_has_own_name, entities), _SEVERAL, None), None):
        return []
    pairs = [(workload, vm) for workload in workloads for vm in workload.own_machines]
    systems = [system_of(blueprint, workload, vm) for workload, vm in pairs]
    is_role = is_listed_by_role(blueprint, workloads)
    if systems.count("") > _FEW or (is_role and _servers(blueprint, workloads, others, language)):
        return []
    # the name of a workload is unique, unlike what a list says of a machine
    entries = [entry for pair in pairs if (entry := listed_machine(blueprint, *pair))]
    typed = not any(entry.group or entry.purpose for entry in entries)
    texts = set() if typed else {*systems, *(entry.purpose for entry in entries)} - {""}
    rivals = {name for text in texts for name in blueprint.known_as.get(text, ())}
    rest = [(other, vm) for other in others if other.name in rivals for vm in other.own_machines]
    taken = {system_of(blueprint, other, vm) for other, vm in rest}
    taken |= {own.purpose for other, vm in rest if (own := listed_machine(blueprint, other, vm))}
    twins, names = _twin_names(blueprint, workloads, others, language), []
    for (workload, vm), system in zip(pairs, systems, strict=True):
        entry = listed_machine(blueprint, workload, vm)
        purpose = entry.purpose if entry else ""
        forms = (purpose, system) if len(pairs) == 1 else (system, purpose)
        name = next((form for form in forms if form and form not in taken), "")
        role = twins.get(workload.name) or _role_phrase(blueprint, workload, language)
        names.append(role or name or vm.name or workload.name)
    return list(dict.fromkeys(names))


def _has_own_name(entity: Entity) -> bool:
    """Whether no other workload shares the name by which it is called."""
    is_derived = entity.named_after or entity.has_role_name or entity.has_generated_name
    return not (entity.machines or is_derived)


def _role_phrase(blueprint: Blueprint, workload: Workload, language: str) -> str:
    """Such as "the file server", for the only workload that is named after its role."""
    entity = blueprint.entities[workload.name]
    if not entity.has_role_name or entity.machines:
        return ""
    rivals = (own.name for own in blueprint.workloads.values() if own.product == workload.product)
    if any(name != workload.name and blueprint.entities[name].has_role_name for name in rivals):
        return ""
    number = "many" if workload.own_machines[1:] else "one"
    return first_phrase([f"machine_sets.the.{workload.product}.{number}"], language)


def twin_families(
    blueprint: Blueprint, workloads: Iterable[Workload], language: str
) -> dict[str, str]:
    """The common name of each of these workloads that has a twin among them at another site."""
    plain = {own.name: _family(blueprint, own, language) for own in workloads}
    sites: dict[str, set[str]] = {}
    for name, family in plain.items():
        sites.setdefault(family, set()).add(blueprint.workloads[name].site)
    return {name: family for name, family in plain.items() if family and len(sites[family]) > 1}


def _family(blueprint: Blueprint, workload: Workload, language: str) -> str:
    """Its role, or its name without the site that we added; empty if a list names its machines."""
    entity = blueprint.entities[workload.name]
    if entity.machines:
        return ""
    roles = [f"screens.role.{workload.product}"] * entity.has_role_name
    return first_phrase(roles, language) or plain_name(entity.name, entity.named_after)


def _twin_names(
    blueprint: Blueprint, workloads: Sequence[Workload], others: Sequence[Workload], language: str
) -> dict[str, str]:
    """One name for twins, with their sites unless they are all that have it."""
    families = twin_families(blueprint, workloads, language)
    rest = (
        {(_family(blueprint, other, language), other.site) for other in others}
        if families
        else set()
    )
    sites: dict[str, set[str]] = {}
    for name, family in families.items():
        sites.setdefault(family, set()).add(blueprint.workloads[name].site)
    names = {}
    for family, own in sites.items():
        if not any((family, site) in rest for site in own):
            ordered = (site for site in blueprint.sites if site in own)
            where = subjects_name(blueprint, ordered, language, "site")
            partly = any(other == family for other, _ in rest)
            key = "machine_sets.twins.some" if partly else "machine_sets.twins"
            names[family] = phrase(key, language, name=family, sites=where, count=len(own))
    return {name: names[family] for name, family in families.items() if family in names}


def _shared(
    blueprint: Blueprint, own: Sequence[Workload], others: Sequence[Workload], language: str
) -> Iterator[tuple[str, str]]:
    """What these workloads have and no other has, as the key of its wording and its name."""

    def only_theirs(attribute: Callable[[Workload], str]) -> list[str]:
        values = dict.fromkeys(map(attribute, own))
        exclusive = "" not in values and values.keys().isdisjoint(map(attribute, others))
        return list(values) if exclusive else []

    if only_theirs(lambda workload: tier_name(blueprint, workload)):
        ranked = (tier_name(blueprint, w) for w in sorted(own, key=partial(urgency, blueprint)))
        yield "tier", _tiers_text(list(dict.fromkeys(ranked)), language)
    if len(only_theirs(lambda workload: workload.product)) == 1 and own[0].product != "other":
        yield "product", kind_name(own, language)
    if 0 < len(sites := only_theirs(lambda workload: workload.site)) <= _FEW:
        yield "site", enumeration(sites, language)
    homes = {vm.cluster for workload in own for vm in workload.own_machines}
    if len(homes) == 1 and not any(
        vm.cluster in homes for other in others for vm in other.own_machines
    ):
        yield "cluster", cluster_name(blueprint, homes.pop(), language)
    systems = only_theirs(lambda workload: workload.guest_system)
    releases = [word for word in by_id("workload")["guest_system"].words if word in WINDOWS_SERVER]
    if systems == ["linux"]:
        yield "system", _releases_text(systems, language)
    elif systems and set(systems) <= set(releases):
        places = [releases.index(system) for system in systems]
        between_them = releases[min(places) : max(places) + 1]
        if not any(other.guest_system in between_them for other in others):
            yield "system", _releases_text(systems, language)


def urgency(blueprint: Blueprint, workload: Workload) -> tuple[bool, float, str]:
    """Orders workloads by their tiers, the most demanding first."""
    limits = (need.rto for need in workload.requirements if need.rto is not None)
    tier = tier_name(blueprint, workload)
    return not tier, min(limits, default=inf), tier
