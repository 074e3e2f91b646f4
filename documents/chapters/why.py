"""Why this design: the designs and methods that were compared."""

from __future__ import annotations

from documents.chapters import methods, platform, protection, settings, upgrade
from documents.chapters.networks import networks
from documents.chapters.options import variants
from documents.writing.outline import Section

SECTIONS = (
    Section("variants", variants),
    Section("methods", methods.section),
    Section("local", protection.within_site),
    Section("remote", protection.copies),
)
SETTINGS = (
    Section("platform", lambda context: platform.decisions(context, platform.MAIN)),
    Section("networks", networks),
    Section("volumes", settings.volumes),
    Section("guests", settings.guests),
    Section("replica", settings.replica),
    Section("upgrade", upgrade.section),
)
