"""The step of a whole meeting, and what has to hold afterwards."""

import random
from dataclasses import dataclass
from functools import cached_property

from knowledge.advice import Advice
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.search.proposals.variants import stated_design
from tests.support.jobs.meeting import Meeting


@dataclass
class HeldMeeting:
    """Some rows are decided or withdrawn at random, and our advice is taken on the others."""

    before: Advice
    seed: str

    def __str__(self):
        return "the meeting"

    @cached_property
    def meeting(self):
        meeting = Meeting(stated_design(self.before))
        meeting.decide_at_random(random.Random(self.seed), most=6)
        meeting.decide_the_rest()
        return meeting


def decisions_stay_as_they_were_made(step):
    """Properties 15 and 16, which `Meeting` checks after each decision."""
    assert not open_decisions(step.meeting.advice)


def finished_work_leaves_the_order(step):
    """Property 18. It goes on with the meeting, so it comes last."""
    step.meeting.finish_work()


PROPERTIES = (decisions_stay_as_they_were_made, finished_work_leaves_the_order)
