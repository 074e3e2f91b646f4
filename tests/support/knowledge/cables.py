"""The cables of a site."""

from knowledge.estate.planning.build import blueprint_of


def cable_plan(advice, site):
    return [cable for cluster in blueprint_of(advice).clusters_at(site) for cable in cluster.cables]
