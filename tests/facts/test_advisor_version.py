"""A file and each new signature name the release that wrote them."""

import yaml

from facts.design import Design
from facts.design_file import parse, write
from facts.design_file_update import updated_file
from hyperv_ha_advisor import __version__
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import signed
from tests.support.paths import ROOT

OLD_FILE = ROOT / "tests/released/1.12/short-rpo.signed.yaml"


def signed_again():
    design = parse(OLD_FILE.read_bytes()).design
    return signed(advise(design, "2027-02-01"), "2.0", "2027-02-01")


def test_even_an_empty_design_names_the_release():
    assert yaml.safe_load(write(Design())) == {"schema": 2, "advisor_version": __version__}


def test_a_new_signature_names_the_release_and_an_old_one_is_not_credited_to_it():
    reopened = parse(write(signed_again())).design
    assert [signature.advisor_version for signature in reopened.signed] == ["", __version__]


def test_a_file_that_is_only_added_to_does_not_claim_to_be_converted():
    stored = yaml.safe_load(updated_file(OLD_FILE.read_bytes(), signed_again()))
    assert "advisor_version" not in stored
    assert stored["signed"][-1]["advisor_version"] == __version__
