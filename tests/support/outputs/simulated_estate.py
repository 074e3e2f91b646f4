"""A simulated estate on which the files of a build plan run in real PowerShell."""

import json
import shutil
from collections import Counter
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass

from documents.handover.build.plan import build_plan_files
from documents.handover.build.sequence import all_steps_in_working_order
from documents.handover.build.steps import EACH
from documents.handover.build.values import values_of_all_clusters
from documents.writing.context import Context
from knowledge.estate.planning.build import blueprint_of
from tests.support.inputs.filled_sheet import read_filled

GIB = 2**30
_MANAGEMENT_VLAN, _GUEST_VLAN = 10, 50
"""As in the filled sheet."""


@dataclass
class Reply:
    state: dict
    error: str
    rows: list
    changes: list
    status: int
    output: str


@dataclass
class Run:
    """A step on one host, with the state before it."""

    script: str
    host: str
    arguments: dict
    before: dict
    reply: Reply | None = None


class Estate:
    """Builds a design once, and keeps the state before each step."""

    def __init__(self, advice, folder, process, calls, entries=None):
        self.folder, self.process, self.calls = folder, process, calls
        self.blueprint, parameters = blueprint_of(advice), read_filled(advice, entries)
        assert parameters.problems == ()
        for file, content in build_plan_files(advice, "en", parameters).items():
            (folder / file).write_bytes(content)
        clusters = {
            item: item.all_script_values()
            for item in values_of_all_clusters(Context(advice, "en"), parameters)
        }
        self.state, self.runs = _delivered(self.blueprint), []
        for entry in all_steps_in_working_order(clusters):
            values = clusters[entry.cluster]
            if not entry.step:
                self._by_hand(entry, values)
            elif entry.step.id != "check":
                self._build(entry.step, values)

    def _by_hand(self, entry, values):
        """The manual steps on which a script or the check depends, each at its number."""
        state = self.state = deepcopy(self.state)
        hosts = [host["Name"] for host in values["Hosts"]]
        machines = {}
        if entry.title == "Physical switches":
            ports = [port for switch in values["Switches"] for port in switch["Ports"]]
            for host in hosts:
                state["Hosts"][host]["Trunks"] = [f"NIC{port}" for port in ports]
        elif entry.title == "Create or migrate the VMs":
            machines = state["Machines"]
        elif entry.tasks and entry.tasks[0].id == "connect-replica-adapters":
            machines = state["Replicas"]
        elif entry.tasks and entry.tasks[0].id == "prepare-broker-account":
            state["Clusters"][state["Hosts"][hosts[0]]["Site"]]["MayCreateComputers"] = True
        for vm in machines.values():
            if vm["ComputerName"] in hosts:
                switch = values["Switches"][0]["Name"]
                vlan = {"OperationMode": "Access", "AccessVlanId": _GUEST_VLAN}
                vm["NetworkAdapters"] = [{"SwitchName": switch, "VlanSetting": vlan}]

    def _build(self, step, values):
        hosts = [host["Name"] for host in values["Hosts"]]
        for host in hosts if step.each_host_or_one_host(values) == EACH else hosts[:1]:
            arguments = {"Site": values["Name"]}
            if step.id == "features":
                arguments["HostName"] = host
            if step.id in ("features", "accounts", "workgroup", "multipath"):
                arguments["Restart"] = True
            run = Run(step.script, host, arguments, self.state)
            run.reply = self.repeat(run)
            assert not run.reply.error, run.reply.error
            self.runs.append(run)
            self.state = run.reply.state

    @contextmanager
    def edited_values(self):
        """The sites of values.json, and a function that saves them; afterwards it is restored."""
        file = self.folder / "values.json"
        original = file.read_bytes()
        try:
            yield (
                json.loads(original)["Sites"],
                lambda sites: file.write_text(json.dumps({"Sites": sites}), "utf-8"),
            )
        finally:
            file.write_bytes(original)

    def check(self, state=None, host="C1-01", **arguments):
        return self.execute("Test-Built", state or self.state, host, arguments)

    def first(self, script):
        return next(run for run in self.runs if run.script == script)

    def repeat(self, run, state=None, *, fail_at=0, late=False, **arguments):
        return self.execute(
            run.script,
            state or run.before,
            run.host,
            run.arguments | arguments,
            fail_at=fail_at,
            late=late,
        )

    def execute(self, script, state, host="C1-01", arguments=None, **failure):
        logs = self.folder / "logs"
        shutil.rmtree(logs, ignore_errors=True)
        logs.mkdir()
        for name, text in state["Notes"].items():
            (logs / name).write_text(text, encoding="utf-8")
        path = (self.folder / script).with_suffix(".ps1")
        request = {"script": str(path), "state": state, "host": host, "arguments": arguments or {}}
        print(json.dumps(request | failure), file=self.process.stdin, flush=True)
        output = ""
        while "REPLY " not in (line := self.process.stdout.readline()):
            assert line, output
            output += line
        reply = json.loads(line.partition("REPLY ")[2])
        self.calls += [(state["Hosts"][host]["Release"], *call) for call in reply.pop("calls")]
        reply["state"]["Notes"] = {
            note.name: note.read_text("utf-8") for note in logs.glob("*.note")
        }
        return Reply(**reply, output=output)


def changed(state, path, value):
    """A copy with one value replaced, or removed by None. H is the first host, C its cluster."""
    head, *rest = path.split("/")
    *parents, last = [*{"H": ("Hosts", "C1-01"), "C": ("Clusters", "1")}.get(head, [head]), *rest]
    target = state = deepcopy(state)
    for key in parents:
        target = target[key]
    if value is None:
        del target[last]
    else:
        target[last] = value
    return state


def _delivered(blueprint):
    """Freshly installed hosts, blank LUNs, and the machines as the manual steps place them."""
    state = {"Answer": "yes", "Gateway": "Reachable", "DnsServer": "10.0.0.53"}
    state["ManagementVlan"] = _MANAGEMENT_VLAN
    state |= {key: {} for key in ("Hosts", "Clusters", "Disks", "Machines", "Replicas", "Notes")}
    clusters = blueprint.clusters.values()
    luns = [f"witness{n}" for n in range(1, len(clusters) + 1)]
    luns += [f"lun{n}" for n in range(1, sum(cluster.hosts for cluster in clusters) + 1)]
    largest = max(cluster.storage.usable_bytes or 0 for cluster in clusters)
    for number, lun in enumerate(luns):
        state["Disks"][lun] = {
            "UniqueId": lun,
            "Number": number,
            "Size": max(1000 * GIB, largest // 3),
            "SerialNumber": f"SN-{lun}",
            "BusType": "Fibre Channel",
            "PartitionStyle": "RAW",
            "IsOffline": True,
            "IsReadOnly": True,
        }
    for site, cluster in enumerate(clusters, 1):
        for number in range(1, cluster.hosts + 1):
            state["Hosts"][f"C{site}-{number:02}"] = _host(cluster, site, number)
        order = [*range(1, cluster.hosts + 1)]
        if cluster.stretched:
            order.sort(key=lambda number: (number - 1) % -(-cluster.hosts // 2))
        placed = Counter()
        for vm in blueprint.machines_on(cluster.name):
            if not vm.is_replica:
                name = vm.name or f"{vm.workload}{vm.number}"
                number = order[placed[vm.apart or vm.workload] % cluster.hosts]
                placed[vm.apart or vm.workload] += 1
                state["Machines"][name] = {
                    "Name": name,
                    "Id": name,
                    "ComputerName": f"C{site}-{number:02}",
                    "State": "Running",
                    "ProcessorCount": vm.size.processors or 2,
                    "MemoryStartup": int((vm.size.memory or 8) * GIB),
                    "DiskGB": vm.size.disk or 100,
                    "Path": f"C:\\ClusterStorage\\Volume1\\{name}.vhdx",
                    "SecondPath": f"C:\\ClusterStorage\\Volume1\\{name}_Page.vhdx",
                    "ConfigurationLocation": f"C:\\ClusterStorage\\Volume1\\{name}",
                    "ReplicationMode": "None",
                    "AutomaticStopAction": "ShutDown",
                }
    return state


def _host(cluster, site, number):
    nics = {
        name: {
            "Name": name,
            "InterfaceDescription": f"Karte {name}",
            "Status": "Up",
            "Addresses": {},
            "Gateway": None,
            "Dns": [],
            "Register": True,
            "Vlan": 0,
        }
        for name in ("Onboard", *(f"NIC{port.number}" for port in cluster.host.ports))
    }
    # The first host has its final address already: on a port outside the plan, or on one that is
    # taken. The others have no connection at all.
    if number == 1:
        nics["Onboard" if cluster.storage.kind == "iscsi" else "NIC1"] |= {
            "Addresses": {f"10.{site}.11.11": 24},
            "Gateway": f"10.{site}.11.1",
            "Dns": ["10.0.0.53"],
        }
    return {
        "Name": f"WIN-{site}{number}",
        "Site": str(site),
        "Release": cluster.host.release,
        "Caption": f"Microsoft Windows Server {cluster.host.release}",
        "Registry": {"EditionID": f"Server{cluster.host.edition.title()}"},
        "Cores": cluster.host.cores or 32,
        "Drives": cluster.host.drives or 8,
        "MemoryGB": max(512, cluster.host.installed_memory_gb or cluster.host.memory_gb or 0),
        "Boots": 0,
        "CertificateYear": 2999,
        "Nics": nics,
        "Migration": "TCPIP",
        **{name: [] for name in ("Features", "Trusted", "Firewall")},
        **{name: {} for name in ("Pending", "Teams", "Switches", "Virtual")},
        **{name: {} for name in ("Service", "Portals", "Sessions", "Primaries")},
    }
