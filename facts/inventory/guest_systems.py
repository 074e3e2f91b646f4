"""Maps the names of operating systems to the choices of the question ``guest_system``."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import lru_cache

from facts.inventory.figures import NOTHING
from facts.releases import RELEASE_RANGES, WINDOWS_SERVER, order, possible_releases
from facts.visible_text import folded

_RELEASE = re.compile(
    r"(?:(?:(?<![a-z])win|ウィンドウズ).*?|\b(?:ws|w|server|srv)[ _-]?|^)"
    r"(?:20([0-9]{2})|2k([0-9]{1,2}))(?![0-9])(.*?(?<![a-z])r2)?"
)
_LINUX = re.compile(
    r"linux|red ?hat|rhel|cent ?os|ubuntu|debian|suse|sles|rocky|alma|photon|fedora|coreos|asianux"
)
_OR_LATER = re.compile(r"(or|and) (later|newer|higher|above)|以降|以上|oder höher|[0-9]\+")
_CLIENT = re.compile(r"win(dows)? ?(7|8|10|11|xp|vista)(?![0-9])")
_NO_RELEASE = re.compile(
    r"(microsoft |ms )?win(dows)? ?(server|guest|サーバー?)?( standard| datacenter)?( ?\(.*\))?"
)
_VMWARE_NAMES = {
    "windows2022srvnext": "2025",
    "windows2019srvnext": "2022",
    "windows9server": "2016-or-later",
    "windows server threshold": "2016-or-later",
    "windows8server": "2012",
    "windows7server": "2008R2",
    "winlonghorn": "2008",
    "winnet": "2003",
}
"""Guest identifiers of vSphere that do not contain the release they stand for."""
_UNSUPPORTED = re.compile(
    r"solaris|sunos|netware|os/2|\bsco\b|openserver|unixware|mac ?os|darwin|\bdos(\b|guest)"
    r"|openbsd|netbsd|\baix|hp-?ux|\bw2k\b|win(dows)? ?(server )?(xp|vista|nt|2000|9[58]|3\.?1)"
)


@lru_cache(4096)
def guest_system(text: str) -> str:
    """A release of Windows Server or a range, ``linux`` or ``other``; empty if it does not say."""
    plain = folded(text[:200])
    if _LINUX.search(plain):
        return "linux"
    for name, release in _VMWARE_NAMES.items():
        if name in plain:
            return release
    match = None if _CLIENT.search(plain) else _RELEASE.search(plain)
    if match is None:
        return "" if plain in NOTHING or _NO_RELEASE.fullmatch(plain) else "other"
    year = f"20{match[1] or match[2]:0>2}"
    # there is one word for 2003 and 2003 R2
    release = f"{year}R2" if match[3] and f"{year}R2" in WINDOWS_SERVER else year
    if release not in WINDOWS_SERVER:
        return "other"
    if _OR_LATER.search(plain) and release != WINDOWS_SERVER[-1]:
        covering = [name for name, releases in RELEASE_RANGES.items() if release in releases]
        return covering[-1] if covering else ""
    return release


def best_description(reported: str, configured: str) -> str:
    """The more informative of the reported and the configured operating system."""
    first = guest_system(reported)
    if not reported or not configured:
        return reported or configured
    if first in RELEASE_RANGES:
        # what is configured may be older than what runs, so only a later release narrows a range
        return configured if guest_system(configured) in RELEASE_RANGES[first][1:] else reported
    if first:
        return reported
    # Azure Migrate has the name and the version in two columns
    return f"{reported} {configured}" if configured[0].isdigit() else configured


@lru_cache(4096)
def is_unsupported(text: str) -> bool:
    """Whether a system is known to be absent from Microsoft's list of guests for Hyper-V."""
    system = guest_system(text)
    return system == "2003" or (system == "other" and bool(_UNSUPPORTED.search(folded(text))))


@lru_cache(4096)
def is_desktop(text: str) -> bool:
    """Whether a system is a client release of Windows."""
    return guest_system(text) == "other" and bool(_CLIENT.search(folded(text)))


def common_system(systems: Iterable[str]) -> str:
    """The guest system for a group of machines: of several releases, the oldest."""
    distinct = sorted({*systems})
    if len(distinct) == 1:
        return distinct[0]
    if not all(map(possible_releases, distinct)):
        return ""
    return min(distinct, key=lambda word: order(possible_releases(word)[0]), default="")
