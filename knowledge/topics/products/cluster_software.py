"""Microsoft's products under another vendor's cluster software."""

from __future__ import annotations

from knowledge.rules import Finding, Stage, in_stage, one_of, rule, when
from knowledge.terms import WARNING

PRODUCTS = ("sql-server", "file-server", "application-file-server", "web-server", "dhcp-server")
"""The products with the trait ``cluster-software``, in the order in which the rule names them."""

RULES = in_stage(
    Stage.OPTIONS,
    rule(
        "cluster_software_is_supported_by_its_vendor",
        when(product=one_of(*PRODUCTS)),
        then=Finding(id="cluster-software-of-another-vendor", severity=WARNING),
        cites="cluster-software-is-the-vendors",
    ),
)
