"""What an array is ordered as."""

import pytest

from facts.sections.prices import Kind
from knowledge.text.estate.order import item_description
from tests.support.designs.open_estates import estate, machines, proposed


def items(result, kind):
    return [item for item in result.assessment.order_items if item.kind is kind]


@pytest.mark.parametrize(
    ("server", "sold_as", "has_reservations", "hba_ports"),
    [
        ("sofs", "block", True, 4),
        ("general-use", "block", True, 4),
        ("single", "block", False, 2),
        ("nas", "smb3", False, 0),
    ],
)
def test_only_a_nas_is_ordered_as_smb(server, sold_as, has_reservations, hba_ports):
    site = {"host_count": 4, "shared_storage.smb3": "yes", "smb3.server": server}
    result = proposed(estate(site, APP=machines(40, 4, 16, 500)))
    (array,), (space,) = items(result, Kind.STORAGE_SYSTEM), items(result, Kind.ARRAY_CAPACITY)
    assert (array.of, space.of) == (sold_as, sold_as)
    assert ("persistent reservations" in item_description(array, "en")) is has_reservations
    assert ("SMB" in item_description(array, "ja")) is (server == "nas")
    assert sum(item.count for item in items(result, Kind.HBA_PORT)) == hba_ports
