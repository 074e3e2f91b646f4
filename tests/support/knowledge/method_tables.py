"""Reads a workload's table of methods, and takes a row of it."""

from facts.design_file import parse, write
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import MethodTable
from knowledge.search.proposals.variants import recommended
from tests.support.designs.method_designs import AS_OF
from tests.support.jobs.cures import design_with_method

HOST, SITE = Event.HOST, Event.SITE


def table(advice, name="W"):
    return MethodTable(advice, name, "Recovery")


def verdicts(methods, event):
    return {method.id: method.verdict for method in methods.ranked_methods(event)}


def use(methods, method):
    """The advice after the click, by way of a saved file."""
    design = parse(write(design_with_method(methods, method))).design
    return recommended(design, AS_OF, methods.advice)
