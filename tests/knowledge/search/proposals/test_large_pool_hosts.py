"""Large S2D hosts get 25 Gbps for their VMs by the same rule as hosts on iSCSI."""

import pytest

from tests.support.designs.written_designs import ordered, result_of, signed


def cluster(storage, memory_gb, answers=""):
    return f"""
sites:
  - {{name: Main, host_release: 2025, host_count: 4, host_cores: 32, host_memory: {memory_gb},
     shared_storage: {{{storage}: yes}}, {answers}}}
workloads:
  - {{name: Apps, site: Main, product: other, instances: 20, processors: 4, memory: 16,
     disk_gb: 150}}
"""


@pytest.mark.parametrize("storage", ["s2d", "iscsi"])
@pytest.mark.parametrize(("memory_gb", "has_10_gbps"), [(256, True), (384, False)])
def test_one_threshold_decides(storage, memory_gb, has_10_gbps):
    result = result_of(cluster(storage, memory_gb))
    assert ("host-port/10g" in ordered(result)) is has_10_gbps
    assert ordered(result_of(signed(result))) == ordered(result)


@pytest.mark.parametrize("answers", ["s2d: {network: from-10}", "adapters: 4"])
def test_specified_ports_stay(answers):
    assert "host-port/25g" not in ordered(result_of(cluster("s2d", 384, answers)))
