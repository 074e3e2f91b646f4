"""The product says "VM", and still reads what it wrote when it said "machine"."""

import pytest

from documents.handover.questionnaire.values import to_design_file_spelling
from facts.question_bank import by_id


@pytest.mark.parametrize(
    ("entity", "question", "label", "word"),
    [
        ("site", "places.replicated_tb", "As much as the machines need", "as-needed"),
        ("site", "witness.share", "Only a virtual machine of this cluster", "same-cluster"),
        ("site", "local_controller", "Add one as a virtual machine", "add"),
        ("site", "clusters.databases", "With the other machines", "shared"),
        ("workload", "farm.mode", "Not the same on all machines", "mixed"),
        ("workload", "guest_witness", "A share in a new virtual machine", "machine"),
    ],
)
def test_the_choices_of_stored_workbooks_are_read(entity, question, label, word):
    assert to_design_file_spelling(by_id(entity)[question], label) == word
