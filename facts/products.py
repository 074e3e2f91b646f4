"""The table of products: their names, deployments, typical sizes and traits."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from enum import StrEnum
from pathlib import Path
from typing import Any

from facts.files.own_yaml import read_bundled_yaml
from facts.once import Once

_SIZES = ("processors", "memory", "disk_gb")
_LISTS = ("deployments", "traits", "name_parts", "purposes")
CONTROLLER = "ad-domain-controller"


class Trait(StrEnum):
    """A property that products share, which code asks for instead of listing them."""

    DATABASE = "database"
    """Applications depend on the product as their database, and its disks are never bulk data."""
    TRANSACTION_LOG = "transaction-log"
    """The product replays a log after a crash, and the report compares its methods first."""
    OWN_DATA = "own-data"
    """Several servers hold different data unless a deployment makes them partners."""
    LICENSED_BY_CORE = "licensed-by-core"
    """Cores are licensed, so a proposed host has at least those of the widest VM."""
    THIRD_PARTY = "third-party"
    """The vendor is not Microsoft, and has to confirm each method that no record covers."""
    ON_LINUX = "on-linux"
    """An import may recognise the product on a VM that does not run Windows."""
    WINDOWS_ROLE = "windows-role"
    """The product is licensed and supported as a part of Windows Server."""
    DIRECTORY = "directory"
    """Members merge their changes, so one that returns passes on what it had not replicated."""
    INFRASTRUCTURE = "infrastructure"
    """The product keeps accounts, names or addresses, and no data of those that depend on it."""
    LEASES = "leases"
    """The product assigns addresses. Clients renew a lost lease, and Azure assigns its own."""
    AVAILABILITY_GROUPS = "availability-groups"
    """Servers can form an AG or a DAG, and Site Recovery covers only single servers."""
    CLUSTER_SOFTWARE = "cluster-software"
    """The deployment ``vendor`` means cluster software that is bought separately."""
    CLUSTERS_WITHOUT_DEPLOYMENT = "clusters-without-deployment"
    """The product can form a guest cluster although none of its deployments says so."""
    CLUSTERS_ON_A_SHARE = "clusters-on-a-share"
    """A guest cluster of the product is known to run with its data on an SMB share."""
    STANDBYS_DO_NOT_VOTE = "standbys-do-not-vote"
    """The vendor's own replication runs on without a majority of its servers."""
    MAY_BE_STATELESS = "may-be-stateless"
    """A second VM can be all that load balancing lacks."""


@dataclass(frozen=True)
class Product:
    """One entry of ``products.yaml``, whose head explains the fields."""

    name: Mapping[str, str]
    size: tuple[int, ...]
    role: Mapping[str, str] = field(default_factory=dict)
    deployments: tuple[str, ...] = ()
    traits: frozenset[Trait] = frozenset()
    balanced_deployment: str | None = None
    synchronous_standby: str | None = None
    name_parts: tuple[str, ...] = ()
    purposes: tuple[str, ...] = ()
    least_members: Mapping[str, str] = field(default_factory=dict)
    least_members_on_linux: Mapping[str, str] = field(default_factory=dict)
    upgraded_on_new_vms: str | None = None


_UNKNOWN_PRODUCT = Product(name={}, size=())


@Once
def products_by_id() -> Mapping[str, Product]:
    """Return the products by their ids, in the order in which they are offered."""
    return parse_products(read_bundled_yaml(Path(__file__).with_suffix(".yaml")))


def product_named_by_answer(answer: str | float | None) -> Product:
    """Return the product that an answer names; an unknown product has no traits."""
    return products_by_id().get(str(answer), _UNKNOWN_PRODUCT)


def has_trait(answer: str | float | None, trait: Trait) -> bool:
    """Return whether the product that an answer names has a trait."""
    return trait in product_named_by_answer(answer).traits


def product_ids_with_trait(trait: Trait) -> tuple[str, ...]:
    """Return the ids of the products that have a trait."""
    return tuple(key for key, product in products_by_id().items() if trait in product.traits)


def parse_products(table: Mapping[str, Mapping[str, Any]]) -> dict[str, Product]:
    """Return the products of a table, or raise a ValueError that names the faulty entry."""
    parsed = {}
    for key, entry in table.items():
        try:
            _check_product_keys_and_types(entry)
            parsed[key] = _product_from_table_entry(entry)
            _check_product_consistency(parsed[key])
        except ValueError as error:
            raise ValueError(f"product {key}: {error}") from None
    return parsed


def _check_product_keys_and_types(entry: Mapping[str, Any]) -> None:
    if unexpected := entry.keys() - {known.name for known in fields(Product)}:
        raise ValueError(f"unexpected keys {sorted(unexpected)}")
    for key, parts in (("name", ("en", "ja")), ("size", _SIZES)):
        if not isinstance(entry.get(key), dict) or set(entry[key]) != set(parts):
            raise ValueError(f"{key} takes {', '.join(parts)}")
    if "role" in entry and set(entry["role"]) != {"en", "ja"}:
        raise ValueError("role takes en, ja")
    for key in _LISTS:
        if not isinstance(entry.get(key, []), list):
            raise ValueError(f"{key} takes a list")
    for key in ("least_members", "least_members_on_linux"):
        records = entry.get(key, {})
        if not isinstance(records, dict) or records.keys() - entry.get("deployments", []):
            raise ValueError(f"{key} takes deployments of the product, each with a record")
    if not all(isinstance(figure, int) and figure > 0 for figure in entry["size"].values()):
        raise ValueError("size takes whole numbers above 0")


def _product_from_table_entry(entry: Mapping[str, Any]) -> Product:
    return Product(
        name=entry["name"],
        role=entry.get("role", entry["name"]),
        size=tuple(entry["size"][key] for key in _SIZES),
        deployments=tuple(entry.get("deployments", ())),
        traits=frozenset(map(Trait, entry.get("traits", ()))),
        balanced_deployment=entry.get("balanced_deployment"),
        synchronous_standby=entry.get("synchronous_standby"),
        upgraded_on_new_vms=entry.get("upgraded_on_new_vms"),
        name_parts=tuple(entry.get("name_parts", ())),
        purposes=tuple(entry.get("purposes", ())),
        least_members=entry.get("least_members", {}),
        least_members_on_linux=entry.get("least_members_on_linux", {}),
    )


def _check_product_consistency(product: Product) -> None:
    traits = product.traits
    if Trait.DATABASE in traits and not {Trait.TRANSACTION_LOG, Trait.OWN_DATA} <= traits:
        raise ValueError("a database also has the traits transaction-log and own-data")
    if product.deployments and "standalone" not in product.deployments:
        raise ValueError("deployments lack standalone, which is the default")
    if product.balanced_deployment not in (None, *product.deployments):
        raise ValueError("balanced_deployment is none of the deployments")
    if Trait.CLUSTER_SOFTWARE in traits and "vendor" not in product.deployments:
        raise ValueError("cluster-software needs the deployment vendor")
