"""A design of many branches that copy to one hub."""

SIZE = "memory: 8, processors: 2, disk_gb: 100"


def branches(count: int, strict: int = 0) -> str:
    """The sites and workloads as YAML; branch ``strict`` asks for more than it can get."""
    sites = "".join(
        f"- {{name: S{number}, host_release: 2025, host_count: {1 + number % 2}}}\n"
        for number in range(1, count)
    )
    workloads = "".join(
        f"- {{name: W{number}, site: S{number}, product: other, {SIZE},"
        " survive: {site: yes, host: no}, wishes: {second_copy: hyper-v-replica},"
        " second_copy: {site: Hub},"
        f" disaster: {{outage: {5 if number == strict else 480} min}}}}\n"
        for number in range(1, count)
    )
    hub = "- {name: Hub, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes}}\n"
    return f"sites:\n{hub}{sites}workloads:\n{workloads}"
