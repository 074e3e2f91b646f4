"""The overview joins branches to the site that their lines lead to."""

from diagrams.picture.overview_plan import overview
from diagrams.views import picture_of
from tests.knowledge.proposals.test_like_branches import advice


def test_the_head_office_stands_between_its_branches_and_its_recovery_site():
    (block,) = overview(picture_of(advice(), "en").topology).blocks
    names = [[site.name for site in card.sites] for card, _, _ in block.places]
    assert names == [["Derby", "Hull", "York"], ["Leeds"], ["Bristol"]]
