"""The Why tab: the architecture, a site or a system, with the rules that decided."""
