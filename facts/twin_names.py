"""The names of copied workloads and machines, which carry the name of their site."""

from __future__ import annotations

from facts.made_up_names import CopiedName, MadeUpName, copied_name
from facts.scalars import MAX_NAME_LENGTH

KEY = "named_after"


def name_with_site_suffix(name: str, site: str) -> str:
    """Return the name followed by the site's name in brackets, shortened to fit the limit."""
    suffix = _site_name_suffix(site)
    joined = name[: MAX_NAME_LENGTH - len(suffix)] + suffix
    is_translatable = type(name) is MadeUpName and joined == copied_name(name, site)
    return copied_name(name, site) if is_translatable else joined


def name_without_site_suffix(name: str, named_after: str) -> str:
    """Return the name without the site's name in brackets; unchanged if it has no such suffix."""
    if isinstance(name, CopiedName) and name.site == named_after:
        return name.role
    suffix = _site_name_suffix(named_after)
    return name.removesuffix(suffix) if named_after and name.endswith(suffix) else name


def _site_name_suffix(site: str) -> str:
    return f" ({site[-MAX_NAME_LENGTH // 2 :]})"
