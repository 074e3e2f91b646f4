"""A hospital whose cure, a shorter resiliency period, makes an availability group needless."""

from pathlib import Path

from facts.design_file import load

FILE = Path(__file__).parent / "hospital-with-proposed-group.yaml"
HOSPITAL = load(FILE).design
SITE, DATABASE = "市民病院", "電子カルテ (Microsoft SQL Server)"
