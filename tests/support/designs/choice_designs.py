"""Designs that leave the customer a decision."""

from hyperv_ha_advisor import load
from tests.support.paths import ROOT

TWO_SITES = """
schema: 1
as_of: 2026-12-31
sites: [{name: Leeds, host_release: 2025}, {name: York, role: dr, host_release: 2025}]
workloads:
- {name: AD, site: Leeds, product: ad-domain-controller, instances: 2, processors: 2, memory: 4,
   disk_gb: 80, disaster: {outage: 4 h}}
- {name: Apps, site: Leeds, product: other, processors: 2, memory: 8, disk_gb: 100,
   tolerated: {outage: 15 min}, disaster: {outage: 4 h}}
- {name: Files, site: Leeds, product: file-server, processors: 2, memory: 8, disk_gb: 2000,
   restore: {loss: 1 d, outage: 48 h, back_to: 30 d}}
"""
HOSTS = "recovery-site-of-one-host"


def given(stem):
    return load(ROOT / "tests/jobs/choices" / f"{stem}.yaml")
