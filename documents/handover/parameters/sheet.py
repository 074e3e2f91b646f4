"""The parameter sheet: decided values, marked cells for the missing ones, and as-built columns."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import product, starmap

from documents.handover.build.guest_clusters import GuestCluster
from documents.handover.build.values import ClusterValues, values_of_all_clusters
from documents.handover.installation.sheets import add_installation_sheets
from documents.handover.parameters.columns import BUILT, COLUMNS
from documents.handover.parameters.placement import placement_rows
from documents.handover.workbooks.spreadsheet import (
    HEAD,
    INPUT,
    MISSING,
    MUTED,
    OPEN,
    Book,
    Cell,
    cell_for_user_text,
)
from documents.writing.context import Context
from documents.writing.markdown import visible_single_line
from documents.writing.plain_text import strip_markdown_formatting
from facts.answers import ASSUMED, NOT_ASKED, Answer
from facts.question_bank import NO_LIMIT, UNKNOWN
from knowledge.advice import Advice
from knowledge.decisions import DECISIONS, GUEST_NETWORKS, HOST_NETWORKS
from knowledge.estate.blueprint.cable_plan import Cable
from knowledge.estate.blueprint.choices import Firmness
from knowledge.estate.blueprint.model import UNLISTED, BlueprintVm, Role, Workload
from knowledge.reasoning.explain.obstacles import parent_option_may_be_chosen
from knowledge.text.estate.assessment import guest_cluster_quorum_text
from knowledge.text.estate.cables import cable_row
from knowledge.text.estate.places import building_names
from knowledge.text.estate.protection import second_copy_option_label
from knowledge.text.explanation import answer_text, decision_label, network_of, option_label

_TITLES = ("project", "customer", "author", "version")
_NOTHING = Cell("—", MUTED)
_HOST = ("host_edition", "host_cores", "host_memory")
_ON_MACHINES = ("guest_layer", "host_layer", "second_copy", "replica_interval")


def parameter_sheet_xlsx(advice: Advice, language: str) -> bytes:
    """Return the parameter sheet of a design as a workbook (XLSX)."""
    return _ParameterWorkbook(Context(advice, language)).to_xlsx_bytes()


class _ParameterWorkbook:
    def __init__(self, context: Context) -> None:
        self.context, self.language, self.text = context, context.language, context.text
        self.blueprint = context.blueprint
        self.clusters = values_of_all_clusters(context)
        self.fill = self.required_input_cell()
        self.room = [Cell("", INPUT)] * len(BUILT)
        self.book = Book(self.text("handover.parameters"), context.advice.as_of, self.language)

    def to_xlsx_bytes(self) -> bytes:
        self._add_table_sheet("cover", self._cover_rows())
        self._add_table_sheet("settings", self._cluster_setting_rows())
        self._add_table_sheet("hosts", self._host_rows())
        self._add_table_sheet("ports", self._port_cabling_rows())
        self._add_table_sheet("addresses", self._address_rows())
        self._add_table_sheet("volumes", self._volume_rows())
        self._add_table_sheet("machines", self._running_vm_rows())
        if placed := [row for values in self.clusters for row in placement_rows(values)]:
            self._add_table_sheet("placement", placed)
        add_installation_sheets(self.book, self.context)
        self._add_table_sheet("open-points", self._open_question_rows())
        return self.book.close_and_get_bytes()

    def required_input_cell(self, *key: str | int) -> Cell:
        """Return a cell that must be filled in; ``key`` identifies its value in the build plan."""
        return Cell(self.text("handover.to-fill-in"), MISSING, tuple(map(str, key)))

    def _add_table_sheet(self, name: str, rows: Iterable[Sequence[Cell]]) -> None:
        columns = [(self.text(f"handover.column.{key}"), width) for key, width in COLUMNS[name]]
        title = self.text("handover.parameters") if name == "cover" else ""
        filled = [*rows] or [[_NOTHING] * len(columns)]
        self.book.add_table_sheet(self.text(f"handover.sheet.{name}"), columns, filled, title)

    def _cover_rows(self) -> Iterator[list[Cell]]:
        advice = self.context.advice
        for answer in (self.context.answers.design[title] for title in _TITLES):
            yield [
                Cell(answer.question.label[self.language]),
                cell_for_user_text(str(answer.value)),
            ]
        yield [Cell(self.text("handover.as-of")), Cell(advice.as_of)]
        yield [Cell(self.text("handover.knowledge")), Cell(advice.knowledge_version)]
        yield [Cell(self.text(key), HEAD) for key in ("handover.legend", "handover.legend.meaning")]
        for name, style in {"filled": "", "missing": MISSING, "open": OPEN, "room": INPUT}.items():
            key = f"handover.legend.{name}"
            yield [Cell(self.text(key), style), Cell(self.text(f"{key}.meaning"))]

    # --- values ---

    def built_option_cell(self, topic: str, about: ClusterValues | str) -> Cell:
        """Return a cell with the option that is built, or a dash if the decision does not apply.

        The cell is marked if the decision is still open or no option is acceptable.
        """
        context, name = (self.context, about) if isinstance(about, str) else (about.own, about.site)
        decision = context.advice.decision(topic, name)
        if not decision.shown or not parent_option_may_be_chosen(context.advice, decision):
            return _NOTHING
        option, firmness = context.built_choice(decision)
        text = option_label(topic, option or "none", self.language)
        if topic == "second_copy" and option:
            workload = self.blueprint.workloads[name]
            text = second_copy_option_label(self.blueprint, workload, option, self.language)
            if workload.copy and workload.offsite:
                text = self.text("rationale.copy.with-backup", what=text)
        if firmness is Firmness.FIRM:
            return Cell(text)
        key = "undecided" if firmness is Firmness.OPEN else "closest"
        return Cell(self.text(f"handover.{key}", option=text) if option else text, OPEN)

    def answer_cell(self, answer: Answer) -> Cell:
        """Return a cell with an answer, marked if it is assumed, unknown or not stated."""
        if answer.status == NOT_ASKED:
            return _NOTHING
        if answer.value in (UNKNOWN, NO_LIMIT):
            return self.fill
        text = answer_text(answer.question, answer.value, self.language)
        if answer.status == ASSUMED:
            return Cell(self.text("handover.assumed", value=text), MUTED)
        return (
            Cell(answer.value)
            if isinstance(answer.value, int | float)
            else cell_for_user_text(text)
        )

    # --- rows ---

    def _cluster_setting_rows(self) -> Iterator[list[Cell]]:
        """Yield a row for each decision about a cluster, and for each value to enter for it."""
        for values in self.clusters:
            of_guests = self._guest_input_labels_and_cells(values)
            for item, cell in (*self._setting_labels_and_cells(values), *of_guests):
                yield [cell_for_user_text(values.label), Cell(item), cell, *self.room]

    def _setting_labels_and_cells(self, values: ClusterValues) -> Iterator[tuple[str, Cell]]:
        answers = values.answers
        for asked in ("host_release", "host_count", "host_trust"):
            cell = self.answer_cell(answers[asked])
            if asked == "host_count":
                cell = self._cluster_figure_or_site_cell(values, values.cluster.hosts, cell)
            yield answers[asked].question.label[self.language], cell
        for topic, definition in DECISIONS.items():
            if definition.subject == "site" and not network_of(topic):
                cell = self._site_option_cell(topic, values)
                if cell != _NOTHING:
                    yield decision_label(topic, self.language), cell
        yield from self._cluster_input_labels_and_cells(values)
        yield from self._replica_input_labels_and_cells(values)
        for workload in values.workloads:
            if group := guest_cluster_quorum_text(workload, self.language):
                label = self.text(
                    "handover.item.guest-quorum", name=visible_single_line(workload.name)
                )
                yield label, Cell(group)

    def _site_option_cell(self, topic: str, values: ClusterValues) -> Cell:
        is_idle = topic == "replica_broker" and values.replication.is_left_to_other_clusters
        return _NOTHING if is_idle else self.built_option_cell(topic, values)

    def _guest_input_labels_and_cells(self, values: ClusterValues) -> Iterator[tuple[str, Cell]]:
        for guests in values.guest_clusters:
            for label, key, is_required in guests.sheet_inputs():
                cell = self.required_input_cell(values.key, *key)
                yield label, cell if is_required else Cell("", INPUT, cell.key)

    def _input_label_and_cell(
        self, cluster: str, *key: str | int, required: bool = True, label: str = "", **words: object
    ) -> tuple[str, Cell]:
        """Return the label and the input cell of a cluster's value that the build plan needs."""
        cell = self.required_input_cell(cluster, *key)
        text = self.text(f"handover.item.{label or key[0]}", **words)
        return text, cell if required else Cell("", INPUT, cell.key)

    def _cluster_input_labels_and_cells(self, values: ClusterValues) -> Iterator[tuple[str, Cell]]:
        """Yield a cluster's inputs, beginning with those from which other values are proposed."""
        item = partial(self._input_label_and_cell, values.key)
        yield item("name-pattern", required=False)
        for kind, port in values.networks.network_and_first_port_per_subnet():
            network = self.text(f"network.short.{kind}")
            yield item("subnet", kind, port, required=False, network=network, number=port)
        if values.workgroup:
            yield item("dns-suffix", required=values.clustered)
        else:
            yield from (item("domain"), item("organizational-unit", required=False))
        yield item("dns-servers")
        for kind in values.networks.networks_on_vendor_team_interfaces():
            yield item("team-interface", kind, network=self.text(f"network.short.{kind}"))
        if values.clustered:
            yield from map(item, ("cluster-name", "cluster-address"))
        site = self.blueprint.sites[values.cluster.site]
        first, second = building_names(site, self.language)
        for host in values.host_numbers if values.cluster.stretched else ():
            words = {"host": values.host_name_in_drawings(host), "first": first, "second": second}
            label = "room.named" if any(site.buildings) else ""
            yield item("room", host, required=False, label=label, **words)
        if values.witness_location_key:
            yield item("witness", label=f"witness-{values.witness_location_key.lower()}")
        if paths := values.iscsi_path_numbers:
            yield item("iscsi-target")
            yield from (item("iscsi-portal", path, number=path) for path in paths)
            yield from (item("second-portal", path, required=False, number=path) for path in paths)
            yield from (item(kind, required=False) for kind in ("second-target", "chap-user"))
        if values.storage == "fc-san":
            yield from (item(kind, required=False) for kind in ("mpio-vendor", "mpio-product"))

    def _replica_input_labels_and_cells(self, values: ClusterValues) -> Iterator[tuple[str, Cell]]:
        item = partial(self._input_label_and_cell, values.key)
        if values.replication.broker:
            yield from map(item, ("broker-name", "broker-address"))
        if values.replication.methods:
            yield item("replica-folder")
        if values.replication.sends_replicas:
            yield item("excluded-disks", required=False)
        if values.replication.needs_certificate_per_host:
            for host in values.host_numbers:
                place, name = [host] if host > 1 else [], values.host_name_in_drawings(host)
                yield item("replica-certificate", *place, label="host-certificate", host=name)
        elif "Certificate" in values.replication.methods:
            yield item("replica-certificate")

    def _host_name_cells(self, values: ClusterValues) -> list[Cell]:
        """Return each host's name in the drawings; one input cell if the count is unknown."""
        if not values.cluster.hosts:
            return [self.fill]
        return [Cell(values.host_name_in_drawings(number)) for number in values.host_numbers]

    @staticmethod
    def _cluster_figure_or_site_cell(
        values: ClusterValues, figure: int | None, of_site: Cell
    ) -> Cell:
        """Return the cluster's figure if the site has several clusters, else the site's cell."""
        return Cell(figure) if figure and values.label != values.site else of_site

    def _host_answer_cell_even_if_not_asked(self, site: str, answer: Answer) -> Cell:
        """Return a cell with an answer about the hosts, even if no verdict depends on it."""
        given = self.context.advice.design.site(site).answers.get(answer.question.id, UNKNOWN)
        if answer.status != NOT_ASKED or given == UNKNOWN:
            cell = self.answer_cell(answer)
            return self.fill if cell == _NOTHING else cell
        return Cell(answer_text(answer.question, given, self.language))

    def _host_rows(self) -> Iterator[list[Cell]]:
        for values in self.clusters:
            host = values.cluster.host
            release, edition, cores, memory = (
                self._host_answer_cell_even_if_not_asked(values.site, values.answers[asked])
                for asked in ("host_release", *_HOST)
            )
            edition = Cell(host.edition.title()) if host.edition else edition
            smallest = (
                self._cluster_figure_or_site_cell(values, host.cores, cores),
                self._cluster_figure_or_site_cell(values, host.memory_gb, memory),
            )
            for number, drawn in enumerate(self._host_name_cells(values), 1):
                size = values.cluster.host_of_number(number)
                parts = (size.sockets, size.installed_memory_gb, size.drives, size.drive_gb)
                larger = (size.cores, size.memory_gb) if size != host else ()
                figures = [Cell(figure) if figure else _NOTHING for figure in (*larger, *parts)]
                cells = [release, edition, *(() if larger else smallest), *figures]
                name = self.required_input_cell(values.key, "host-name", number)
                yield [cell_for_user_text(values.label), drawn, name, *cells, self.fill, *self.room]

    def _port_cabling_rows(self) -> Iterator[list[Cell]]:
        """Yield a row for each cable, as in the appendix of the report."""
        for values in self.clusters:
            site, hosts = self.blueprint.sites[values.site], self._host_name_cells(values)
            for cable in starmap(Cable, product(values.host_numbers, values.ports)):
                row = cable_row(cable, site, self.language, on_s2d=values.storage == "s2d")
                other_end = (
                    values.host_name_in_drawings(cable.host_at_other_end)
                    if cable.host_at_other_end
                    else row.other_end
                )
                adapter = self.required_input_cell(values.key, "adapter", cable.port.number)
                host, number = hosts[cable.host - 1], Cell(cable.port.number)
                yield [
                    cell_for_user_text(values.label),
                    host,
                    number,
                    adapter,
                    Cell(self._marked_if_recommended(values, cable.port.networks, row.use)),
                    Cell(row.speed),
                    *self._redundancy_and_virtual_switch_cells(values, cable.port.networks[0]),
                    Cell(other_end),
                    self._text_or_required_input_cell(row.switch_port),
                    self._text_or_required_input_cell(row.vlan),
                    *self.room,
                ]

    def _marked_if_recommended(self, values: ClusterValues, kinds: Sequence[str], use: str) -> str:
        is_advice = set(kinds).issubset(values.cluster.undescribed_networks)
        return self.text("proposals.recommended", name=use) if is_advice else use

    def _text_or_required_input_cell(self, text: str) -> Cell:
        return Cell(text) if text else self.fill

    def _redundancy_and_virtual_switch_cells(self, values: ClusterValues, kind: str) -> list[Cell]:
        shared = values.networks.shared.get(kind)
        if shared is None:
            return [
                self.built_option_cell(f"{item}.{kind}", values)
                for item in ("network_redundancy", "virtual_switch")
            ]
        return [
            Cell(option_label(f"network_redundancy.{kind}", shared.redundancy, self.language)),
            Cell(option_label(f"virtual_switch.{kind}", shared.switch, self.language)),
        ]

    def _address_rows(self) -> Iterator[list[Cell]]:
        """Yield a row for each address of each host, and for each network of its guests."""
        for values in self.clusters:
            groups = [*values.networks.groups, *((kind,) for kind in GUEST_NETWORKS)]
            for number, host in enumerate(self._host_name_cells(values), 1):
                for kinds in groups:
                    for cells in self._host_address_cells_for_networks(values, number, kinds):
                        yield [cell_for_user_text(values.label), host, *cells, *self.room]

    def _host_address_cells_for_networks(
        self, values: ClusterValues, host: int, kinds: Sequence[str]
    ) -> Iterator[list[Cell]]:
        """Yield the cells of each address of one host in the subnet that some networks share."""
        kind, key = kinds[0], values.key
        role = self.built_option_cell(f"network_role.{kind}", values)
        if kind in values.networks.shared:
            option = values.networks.cluster_network_role(kind)
            role = self._text_or_required_input_cell(
                option and option_label(f"network_role.{kind}", option, self.language)
            )
        names = self.context.join_distinct_with_commas(
            self.text(f"network.short.{name}") for name in kinds
        )
        for index, ports in enumerate(values.networks.ports_grouped_by_address(kind)):
            first = ports[0]
            vlan = self.required_input_cell(key, "vlan", kind, *([first.number] if index else []))
            address = prefix = gateway = _NOTHING
            if kind in HOST_NETWORKS:
                address = self.required_input_cell(key, "address", host, kind, first.number)
                prefix = self.required_input_cell(key, "prefix", host, kind, first.number)
            if kind == "management" and not index:
                gateway = self.required_input_cell(key, "gateway", host)
            numbers = Cell(" + ".join(str(port.number) for port in ports))
            vlan = Cell(first.vlan) if first.vlan else vlan
            yield [
                Cell(self._marked_if_recommended(values, kinds, names)),
                numbers,
                role,
                vlan,
                address,
                prefix,
                gateway,
            ]

    def _volume_rows(self) -> Iterator[list[Cell]]:
        for values in self.clusters:
            label, count = cell_for_user_text(values.label), values.scripted_volume_count
            if values.witness_location_key == "Disk":
                use = Cell(self.text("handover.volume.witness"))
                lun = self.required_input_cell(values.key, "witness")
                yield [label, use, Cell("Witness"), self.fill, *[_NOTHING] * 3, lun, *self.room]
            name, size, lun = (
                self.required_input_cell(values.key, f"volume-{part}")
                for part in ("name", "size", "disk")
            )
            if not count:
                name = size = lun = self.fill
            if values.storage == "s2d":
                lun = _NOTHING
            elif values.usable_capacity_gb:
                size = Cell(-(-values.usable_capacity_gb // (count or 1)))
            topics = ("machine_storage", "csv_file_system", "pool_resiliency")
            decided = [self.built_option_cell(topic, values) for topic in topics]
            use = Cell(self.text("handover.volume.machines"))
            for _ in range(count or 1):
                yield [label, use, name, size, *decided, lun, *self.room]
            use = Cell(self.text("handover.volume.log"))
            lun = _NOTHING if values.storage == "s2d" else self.fill
            for gb in values.log_volumes_gb:
                yield [label, use, self.fill, Cell(gb), *[_NOTHING] * 3, lun, *self.room]
            for guests in values.guest_clusters:
                yield from ([label, *cells, *self.room] for cells in self._guest_disk_cells(guests))

    def _guest_disk_cells(self, guests: GuestCluster) -> Iterator[list[Cell]]:
        name, kind = guests.name, self.built_option_cell("guest_storage", guests.name)
        for use, gb in guests.disks.items():
            size, lun = (
                self.required_input_cell(guests.scope.key, part, name, use)
                for part in ("guest-size", "guest-disk")
            )
            text = self.text(f"handover.guest.disk.{use}", name=visible_single_line(name))
            yield [Cell(text), _NOTHING, Cell(gb) if gb else size, kind, _NOTHING, _NOTHING, lun]

    def _running_vm_rows(self) -> Iterator[list[Cell]]:
        """Yield a row for each running VM; a replica is listed in the row of its original."""
        for workload in self.context.workloads:
            protection = [self.built_option_cell(topic, workload.name) for topic in _ON_MACHINES]
            for vm in workload.machines_in_roles(Role.MEMBER, Role.STANDBY, Role.WITNESS):
                yield self._vm_row(workload, vm, protection)
            for vm in self.blueprint.added_controllers:
                if vm.workload == workload.name:
                    # an added controller does not share the protection of its workload
                    yield self._vm_row(
                        replace(workload, copy=None), vm, [_NOTHING] * len(protection)
                    )
        for workload in self.blueprint.added_workloads.values():
            yield self._vm_row(workload, workload.machines[0], [_NOTHING] * len(_ON_MACHINES))

    def _vm_row(
        self, workload: Workload, vm: BlueprintVm, protection: Sequence[Cell]
    ) -> list[Cell]:
        cluster = self.blueprint.clusters[vm.cluster]
        answers = self.context.answers
        # a controller of no listed workload runs the release of its hosts
        is_listed = workload.name in answers.workloads
        answer = (
            answers.workloads[workload.name]["guest_system"]
            if is_listed
            else answers.sites[cluster.site]["host_release"]
        )
        system = self.answer_cell(answer)
        if vm.guest_system != workload.guest_system:
            guest_system = "other" if vm.guest_system == UNLISTED else vm.guest_system
            system = cell_for_user_text(answer_text(answer.question, guest_system, self.language))
        unnamed = self.required_input_cell(cluster.site, "machine", workload.name, vm.number)
        sizes = (vm.size.processors, vm.size.memory, vm.size.own_disk_gb)
        guest, host, copy, interval = protection
        target = _NOTHING
        if vm.role is Role.WITNESS:
            guest = copy = interval = _NOTHING
        elif vm.role is Role.STANDBY:
            host = host if cluster.clustered else _NOTHING
            guest = _NOTHING if _is_outside_guest_cluster(workload, vm) else guest
        elif workload.copy and workload.copy.certain:
            target = cell_for_user_text(self.blueprint.clusters[workload.copy.target].site)
        role = self.text(f"handover.machine.{vm.role}")
        return [
            cell_for_user_text(cluster.label),
            cell_for_user_text(workload.name),
            system,
            cell_for_user_text(vm.name) if vm.name else unnamed,
            *(self.fill if size is None else Cell(size) for size in sizes),
            self.fill,
            guest,
            host,
            copy,
            interval,
            target,
            Cell(self.text("handover.machine.new", role=role) if vm.is_added_by_design else role),
            *self.room,
        ]

    def _open_question_rows(self) -> Iterator[list[Cell]]:
        for point in self.context.advice.open_questions:
            question = self.context.resolved_answers_of_entity(point.entity, point.name)[
                point.question
            ].question
            decisions = strip_markdown_formatting(
                self.context.decision_areas_with_subjects_text(point.decisions)
            )
            title = Cell(question.title[self.language])
            yield [cell_for_user_text(point.name), title, Cell(decisions), *([Cell("", INPUT)] * 3)]


def _is_outside_guest_cluster(workload: Workload, vm: BlueprintVm) -> bool:
    has_votes = bool(workload.group and workload.group.votes)
    return has_votes and vm not in workload.members_and_standbys_in_group
