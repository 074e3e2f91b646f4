"""Designs whose roles bring presets, and one that is typed without them."""

from facts.design import SIZES
from knowledge.tables.typical_sizes import size_questions_still_at_preset
from screens.session.design_edits import Place, blank_design
from screens.session.role_edits import with_new_workload_for_product

AS_OF = "2026-12-28"
FILES, SITE = Place("workload", ("File server",)), Place("site", ("Site 1",))
TYPED = """\
schema: 1
sites: [{name: Main, host_release: 2025}]
workloads:
- {name: APP, site: Main, product: other, instances: 4, memory: 8, processors: 2, disk_gb: 100}
"""


def with_roles(*products):
    design = blank_design("en")
    for product in products:
        design = with_new_workload_for_product(design, product, "en")
    return design


FOUR = with_roles("ad-domain-controller", "file-server", "sql-server", "web-server")


def has_only_preset_sizes(workload):
    return size_questions_still_at_preset(workload) == SIZES
