"""A changed design goes into its file, and whatever the change does not concern stays as it is."""

import json
import re
from dataclasses import replace
from random import Random

import pytest
import yaml

from facts.advisor_version import __version__
from facts.design_file import parse, write
from facts.design_file_update import updated_file
from tests.support.paths import ROOT

RELEASED = ROOT / "tests/released"
BY_HAND = f"""\
# Figures from the site visit.
schema: 2
advisor_version: {__version__}

sites:
  # The only one.
  - name: Main
    Standing: TRUE
    host_release: Windows Server 2025
    host_installed_memory: 128 GB   # all slots are full
    volume_gb: 8 TB
    wishes: {{ witness: disk,   # since 2019
              network_pattern: converged }}
workloads:
  - {{name: AD, site: main, product: ad-domain-controller, memory: 4 GB}}  # two of them
  - product: other  # the ERP
    name: App
    site: Main
    tolerated: {{rto: 1.5 hours}}
    machines: |  # from the ledger
      name,processors,memory_gb,disk_gb
      APP #1,4,16,100
# The end.
"""


def updated(text, edited):
    return updated_file(text.encode(), parse(edited).design).decode()


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("128 GB", "256"),
        ("1.5 hours", "5 min"),
        ("witness: disk", "witness: cloud"),
        ("memory: 4 GB", "memory: 8"),
        ("memory: 4 GB", "memory: 4 GB, disk_gb: 80"),
        (", memory: 4 GB", ""),
        ("    volume_gb: 8 TB\n", ""),
        ("    tolerated: {rto: 1.5 hours}\n", ""),
        ("APP #1,4,16,100", "APP #1,4,32,100\n      APP2,2,8,50"),
        ("workloads:", "    planned:\n      host_installed_memory: 256\nworkloads:"),
        ("# The end.", "  - name: Web\n    site: Main\n    product: other\n# The end."),
    ],
)
def test_the_file_is_as_its_owner_would_have_edited_it(old, new):
    edited = BY_HAND.replace(old, new)
    assert edited != BY_HAND
    assert updated(BY_HAND, edited) == edited


@pytest.mark.parametrize(
    "gone", [r"    host_installed.*\n", r"witness: disk,", r"  - \{name: AD.*\n", r"(?s)  - prod.*"]
)
def test_a_comment_outlives_its_value(gone):
    new = updated(BY_HAND, re.sub(gone, "", BY_HAND))
    assert re.findall("# .*", new) == re.findall("# .*", BY_HAND)
    assert "volume_gb: 8 TB" in new


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp932"])
def test_the_encoding_and_full_width_signs_stay(encoding):
    text = (
        "schema： 2\r\nsites：\r\n\u3000- name： 東京 # 本社\r\n\u3000\u3000host_release： 2025\r\n"
    )
    design = parse(text).design
    design = replace(design, own_words=replace(design.own_words, background="café 〜 更改"))
    content = updated_file(text.encode(encoding), design)
    assert parse(content).design == design
    assert set(text.split("\r\n")) <= set(content.decode(encoding).split("\r\n"))
    assert "更改" in content.decode(encoding)


def test_a_long_file_is_edited_at_the_right_place():
    """Another parser reads it, which must count characters and not bytes."""
    text = "# 現地調査の記録🏥\n" * 20_000 + BY_HAND
    assert updated(text, edited := text.replace("128 GB", "256")) == edited


def dumped(**options):
    return lambda text: yaml.dump(
        yaml.load(text, yaml.CSafeLoader), None, yaml.CSafeDumper, **options
    )


LAYOUTS = (
    lambda text: text,
    dumped(),
    dumped(default_flow_style=None, allow_unicode=True, indent=4),
    dumped(default_flow_style=True, allow_unicode=True),
    lambda text: json.dumps(yaml.load(text, yaml.CBaseLoader), indent=2, ensure_ascii=False),
)


def with_comments(text, rng):
    """Return the text with numbered comments after and between lines, outside of its values."""
    inside = {
        line
        for token in yaml.scan(text, yaml.CBaseLoader)
        if isinstance(token, yaml.ScalarToken)
        for line in range(token.start_mark.line, token.end_mark.line)
    }
    return "".join(
        line
        + ("" if number in inside else rng.choice(["", f" # c{number}.", f"\n# c{number}."]))
        + "\n"
        for number, line in enumerate(text.removesuffix("\n").split("\n"))
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(25))
def test_any_design_goes_into_any_file_and_no_comment_is_lost(seed):
    rng = Random(seed)
    paths = [path for path in sorted(RELEASED.rglob("*.yaml")) if path.stat().st_size < 20_000]
    place = rng.randrange(len(paths) - 1)
    old, new = (path.read_text("utf-8") for path in rng.sample(paths[place : place + 2], 2))
    text, design = with_comments(LAYOUTS[seed % len(LAYOUTS)](old), rng), parse(new).design
    result = updated_file(text.encode(), design).decode()
    assert parse(result).design == design
    assert sorted(re.findall(r"# c\d+\.", result)) == sorted(re.findall(r"# c\d+\.", text))


@pytest.mark.slow
@pytest.mark.parametrize("step", [1, -1])
def test_a_file_that_the_advisor_wrote_stays_as_the_advisor_would_write_it(step):
    stems = ("open", "half-decided", "finished")[::step]
    first, *later = (parse((RELEASED / f"2.0/office.{s}.yaml").read_bytes()).design for s in stems)
    content = write(first).encode()
    for design in later:
        content = updated_file(content, design)
        assert content.decode() == write(design)
