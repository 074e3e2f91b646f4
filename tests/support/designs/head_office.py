"""A head office with a host cluster and any workloads, written as YAML."""

from facts.design_file import parse

CLUSTER = "host_count: 3, shared_storage: {iscsi: yes}"
APP = "{name: APP, site: HQ, product: other}"


def design_with(*workloads, hosts=CLUSTER):
    site = f"{{name: HQ, host_release: 2025, {hosts}}}"
    return parse(f"schema: 1\nsites: [{site}]\nworkloads: [{', '.join(workloads)}]").design
