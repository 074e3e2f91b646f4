"""Machines that nobody has named are called by their product and their sites."""

from facts.design_file import parse
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.estate.machine_sets import machines_name


def test_file_servers_of_copied_branches_are_named_together():
    design = parse("""\
schema: 1
sites: [{name: A, host_release: 2025}, {name: B, host_release: 2025}, {name: C, host_release: 2025}]
workloads:
- {name: File server, role_name: File server, site: A, product: file-server}
- {name: File server 2, role_name: File server 2, site: B, product: file-server}
- {name: File server 2 (C), role_name: File server 2 (C), named_after: C, site: C,
   product: file-server}
- {name: Till, site: B, product: other}
- {name: Till (C), named_after: C, site: C, product: other}
""").design
    blueprint = blueprint_of(advise(design, "2026-12-26"))
    workloads = [blueprint.workloads[workload.name] for workload in design.workloads]
    assert machines_name(blueprint, workloads[:3], "en") == "File servers at every site (3 VMs)"
    assert machines_name(blueprint, workloads[:3], "ja") == "各拠点のファイル サーバー (3 台)"
    assert machines_name(blueprint, workloads[1:3], "en") == "File servers at B and C (2 VMs)"
    assert machines_name(blueprint, workloads[3:], "en") == "Till (2 sites)"
    assert (
        machines_name(blueprint, workloads[1:], "en") == "File server (B and C) and Till (2 sites)"
    )
