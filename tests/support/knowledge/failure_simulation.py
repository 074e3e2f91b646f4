"""A brute-force failure drill on a blueprint. It shares no code with the assessment.

Machines are placed on numbered hosts, a part is removed, and what is left is counted. Times are
the slow ends of the planning ranges.
"""

from math import inf

TAKEOVER, RESTART, MANUAL = 60, 360, 3600
CONTROLLER = "ad-domain-controller"


def fits(sizes, free):
    """Whether any assignment of the sizes, largest first, fits the free memory of the hosts."""
    if sum(sizes) > sum(free):
        return False
    return not sizes or any(
        fits(sizes[1:], [*free[:host], room - sizes[0], *free[host + 1 :]])
        for host, room in enumerate(free)
        if room >= sizes[0] and room not in free[:host]
    )


def place(blueprint, rng):
    """A host for each machine. A group takes hosts in turn; odd and even ones are the locations."""
    hosts, following = {}, {}
    for workload in blueprint.workloads.values():
        for vm in workload.machines:
            count = blueprint.clusters[vm.cluster].hosts
            if vm.role == "replica":
                number = hosts[workload.machines[vm.number - 1]][1] + 1
            else:
                group = (vm.cluster, vm.apart or vm.workload)
                number = following[group] = following.get(group, rng.randrange(count)) + 1
            hosts[vm] = (vm.cluster, number % count)
    return hosts


def parts(blueprint, event):
    """Each cluster with the hosts that an event can take from it."""
    for cluster in blueprint.clusters.values():
        hosts = [(cluster.name, number) for number in range(cluster.hosts)]
        if event == "host-loss":
            yield from ((cluster, [host]) for host in hosts)
        elif cluster.stretched:
            yield from ((cluster, hosts[side::2]) for side in (0, 1))
        else:
            yield cluster, hosts


class Drill:
    """The estate after some hosts of a cluster have failed."""

    def __init__(self, blueprint, hosts, event, cluster, lost):
        self.blueprint, self.hosts, self.cluster = blueprint, hosts, cluster
        self.disaster = event == "site-loss"
        self.left = cluster.hosts - len(lost)
        votes = [True] * self.left + [False] * len(lost)
        no_storage = self.disaster and not cluster.storage.replication
        if cluster.clustered and (no_storage or not self.majority(votes, cluster.witness, True)):
            lost, self.left = [(cluster.name, number) for number in range(cluster.hosts)], 0
        self.down = {vm for vm, host in hosts.items() if host in lost}

    def majority(self, votes, witness, at_home, machines=()):
        if witness and len(votes) % 2 == 0:
            burnt = self.disaster and at_home and witness.location != "third-place"
            votes = [*votes, not burnt and all(vm not in self.down for vm in machines)]
        return 2 * sum(votes) > len(votes)

    def has_room(self, name, arriving=()):
        cluster = self.blueprint.clusters[name]
        stored = [vm for vm in self.hosts if vm.cluster == name]
        sizes = [vm.size.memory for vm in stored if vm.role != "replica" or vm in arriving]
        count = self.left if cluster is self.cluster else cluster.hosts
        return fits(sorted(sizes, reverse=True), [cluster.host.memory_gb] * count)

    def has_quorum(self, workload):
        group = workload.group
        if not group or group.kind == "farm":
            return True
        nodes = [vm for vm in workload.machines if vm.role in ("member", "standby")]
        votes = [vm not in self.down for vm in nodes[: group.votes + group.remote_votes]]
        servers = [vm for vm in workload.machines if vm.role == "witness"]
        return self.majority(votes, group.witness, workload.site == self.cluster.site, servers)

    def controller_runs(self):
        return any(
            self.blueprint.workloads[vm.workload].product == CONTROLLER and vm.role != "replica"
            for vm in self.hosts.keys() - self.down
        )

    def ways_back(self, workload):
        stopped = [vm for vm in workload.machines if vm.role == "member" and vm in self.down]
        roles = {vm.role for vm in workload.machines if vm not in self.down}
        switch = TAKEOVER if self.has_quorum(workload) else MANUAL
        if not stopped:
            yield 0 if switch == TAKEOVER else MANUAL
        if workload.product == CONTROLLER and self.controller_runs():
            yield TAKEOVER
        if "member" in roles and workload.guest_layer != "nothing":
            yield switch
        if workload.host_layer != "nothing" and self.has_room(self.cluster.name):
            lagging = self.disaster and "asynchronous" in self.cluster.storage.replication
            yield MANUAL if lagging else RESTART
        copy = workload.copy
        if "standby" in roles and (not copy.is_on_another_cluster or self.has_room(copy.target)):
            yield switch if copy.automatic else MANUAL
        if "replica" in roles:
            originals = {(vm.workload, vm.number) for vm in self.down if vm.cluster != copy.target}
            arriving = {vm for vm in self.hosts if (vm.workload, vm.number) in originals}
            if self.has_room(copy.target, arriving):
                yield MANUAL

    def outage(self, name, providers):
        """Seconds until a workload serves again; ``providers`` is read from the design itself."""
        workloads = self.blueprint.workloads
        times = [min(self.ways_back(workloads[name]), default=inf)]
        if providers.get(name):
            times.append(self.outage(providers[name], providers))
        controllers = [key for key, item in workloads.items() if item.product == CONTROLLER]
        if controllers and name not in controllers and not self.controller_runs():
            times.append(min(self.outage(key, providers) for key in controllers))
        return max(times)
