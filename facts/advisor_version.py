"""The version of the advisor, which it records in each design file and signature that it writes."""

__version__ = "2.0.0"
VERSION_KEY = "advisor_version"
