"""The report, the JSON and the assessed blueprint name the same method."""

import json

from documents.report import report
from documents.summaries.methods import methods_json
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.proposals.variants import recommended
from tests.knowledge.proposals.test_methods import AS_OF, random_design
from tests.support.each import each


@each("seed", range(3))
def test_all_outputs_name_the_same_method(seed):
    advice = recommended(random_design(seed), AS_OF)
    text, workloads = report(advice, "en"), assessment_of(advice).blueprint.workloads
    for table in json.loads(methods_json(advice, [("W0",)], "en"))["workloads"]:
        built = workloads[table["names"][0]]
        chosen = {row["event"]: row for row in table["methods"] if row["chosen"]}
        restart = "hyper-v-replica" if built.host_layer == "nothing" else "host-cluster"
        in_guests = built.guest_layer != "nothing" and built.group.members > 1
        assert chosen["host-loss"]["method"] == (built.guest_layer if in_guests else restart)
        assert all(f"| **{row['label']}** (chosen) |" in text for row in chosen.values())
