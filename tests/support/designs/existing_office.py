"""A sound existing cluster, and the faults that a health check can find in it."""

from facts.design_file import parse

SOUND = {
    "standing": "yes",
    "host_release": 2022,
    "host_count": 3,
    "host_cores": 16,
    "host_installed_memory": 128,
    "volume_gb": 4000,
    "shared_storage": "{iscsi: yes}",
    "switches": 2,
    "wishes": "{witness: disk, network_pattern: converged}",
    "networks": "{iscsi-host: {plan: own-network, redundancy: mpio}}",
    "local_controller": "outside",
    "offsite": "{backup: yes}",
}
ONE_PATH = {"networks": "{iscsi-host: {plan: own-network, redundancy: single-nic}}"}
ONE_SWITCH = {"switches": 1}
NO_WITNESS = {"wishes": "{witness: nothing, network_pattern: converged}"}
SHORT = {"host_count": 2, "host_installed_memory": 64}
ON_S2D = {"shared_storage": "{s2d: yes}", "s2d": "{drives: 4, drive_gb: 3840}", "networks": None}


def office(*faults, **answers):
    site = SOUND | {key: value for fault in faults for key, value in fault.items()} | answers
    lines = "".join(f"    {key}: {value}\n" for key, value in site.items() if value is not None)
    loaded = parse(
        f"schema: 1\nas_of: 2027-01-03\nsites:\n  - name: Office\n{lines}workloads:\n"
        "  - {name: Apps, site: Office, product: other, instances: 4, processors: 2, memory: 16,"
        " disk_gb: 200, tolerated: {outage: 15 min}}\n"
    )
    assert loaded.design, loaded.problems
    return loaded.design
