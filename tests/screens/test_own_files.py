"""The app opens its own ZIP file, knows an order workbook, and compares with what was chosen."""

import io
import re
import zipfile

import pytest

from cli.main import main
from documents.bundle import bundle
from documents.handover.files import make_handover_file
from documents.handover.order.reading import is_order_workbook
from documents.handover.own_files import design_file_in_bundle
from documents.report import report
from documents.summaries.comparison import comparison_markdown
from facts.design_file import parse, write
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from screens.session.design_edits import blank_design
from tests.support.screens.screen_driver import design_of, markdown, opened, plain

FILE = b"""schema: 1
sites: [{name: A, host_release: 2022}]
workloads: [{name: APP, site: A, product: other, memory: 16, processors: 2, disk_gb: 100}]
"""
DESIGN = parse(FILE).design


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, data in files.items():
            archive.writestr(name, data)
    return content.getvalue()


def test_only_an_archive_with_one_design_file_is_a_bundle():
    assert design_file_in_bundle(zipped({"project/design.yaml": FILE, "a.md": ""})) == FILE
    assert design_file_in_bundle(zipped({"a/design.yaml": FILE, "b/design.yaml": FILE})) is None
    assert design_file_in_bundle(zipped({"vms.csv": "Name\nAPP1\n"})) is None
    assert design_file_in_bundle(zipped({"design.yaml": FILE})[:-30]) is None
    assert design_file_in_bundle(FILE) is None


@pytest.mark.slow
def test_the_zip_file_of_all_documents_opens_as_its_design():
    content = bundle(recommended(DESIGN, "2027-01-08"), "en")
    at = opened("en", blank_design("en"), "overview")
    at.file_uploader[0].set_value(("all.zip", content, "application/zip")).run()
    assert (design_of(at), len(at.error)) == (DESIGN, 0)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_an_order_workbook_is_named_and_not_read_as_vms(language, tmp_path, capsys):
    advice = recommended(DESIGN, "2027-01-08")
    content = make_handover_file("order", advice, language)
    assert not is_order_workbook("p.xlsx", make_handover_file("parameters", advice, language))
    at = opened("en", blank_design("en"), "overview")
    at.file_uploader[0].set_value(("quote.xlsx", content, "application/zip")).run()
    assert "quote.xlsx is an order list, not a list of VMs" in plain(at.error[0].value)
    assert "inventory" not in at.session_state
    (tmp_path / "quote.xlsx").write_bytes(content)
    assert main(["import", str(tmp_path / "quote.xlsx"), "--lang", "en"]) == 2
    assert "use the command prices" in capsys.readouterr().err


@pytest.mark.slow
def test_compare_follows_whichever_of_picker_and_file_was_used_last():
    at = opened("en", DESIGN, "hand-over")
    at.button(key="open-compare").click().run()
    other = ("other.yaml", write(DESIGN).replace("16", "24").encode(), "text/yaml")
    for _ in range(2):
        field = next(each for each in at.file_uploader if each.key.startswith("compare-file"))
        field.set_value(other).run()
        assert "other.yaml" in plain(markdown(at))
        assert at.selectbox(key="compare-with-en").value is None
        at.selectbox(key="compare-with-en").select_index(0).run()
        assert "other.yaml" not in plain(markdown(at))
        assert "Windows Server 2025" in plain(markdown(at))


@pytest.mark.slow
def test_compare_gives_the_status_and_the_disk_space_of_the_rationale():
    site = b"host_release: 2022, standing: yes, host_count: 2, host_cores: 16, volume_gb: 4000"
    text = FILE.replace(b"host_release: 2022", site + b", shared_storage: {iscsi: yes}, HOSTS")
    text = text.replace(b"disk_gb: 100", b"disk_gb: 1000")
    before, after = (
        recommended(parse(text.replace(b"HOSTS", hosts)).design, "2027-01-08")
        for hosts in (
            b"host_memory: 8, growth_percent: 50",
            b"host_memory: 8, planned: {host_memory: 64}",
        )
    )
    compared = plain(comparison_markdown(before, after, ("Before", "After"), "en"))
    assert "| Overall result | not met | met with conditions |" in compared
    needed, offered = re.search(r"\| Disk space \| (.*?) \| (.*? TB)", report(after, "en")).groups()
    assert offered == "4.3 TB"  # 4,000 × 2**30 bytes
    assert f"disk space {needed} with free space, achieved: {offered}" in compared
