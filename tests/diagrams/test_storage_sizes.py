"""A capacity is called usable, so that nobody compares it with the drives that are ordered."""

import pytest

from diagrams.picture.picture import Picture
from tests.support.picture_checks import assessed, check, words
from tests.support.pictured_designs import SIZE


@pytest.mark.parametrize("kind", ["s2d", "iscsi", "fc-san"])
def test_the_capacity_of_the_volumes_is_called_usable(kind):
    """Volumes of 10,000 GiB hold 10.7 TB."""
    assessment = assessed(f"""
sites:
- {{name: Works, host_release: 2025, host_count: 3, shared_storage: {{{kind}: yes}},
   standing: yes, volume_gb: 10000}}
workloads: [{{name: ERP, site: Works, product: other, {SIZE}}}]
""")
    for language, expected in (("en", "10.7 TB usable"), ("ja", "10.7 TB (実効)")):
        assert words(Picture(assessment, language).canvas(), "storage")[-1].endswith(expected)
    check(assessment, failures=2)
