"""experta's Rete network without the work that only rules with variables need."""

from __future__ import annotations

from typing import Any

from knowledge.reasoning.engine.experta_compat import KnowledgeEngine, ReteMatcher


class LeanRete(ReteMatcher):
    """The same nodes and matches, with less work for each token.

    Each of experta's nodes copies the token that it receives, because a test may bind a variable
    in it. Our rules bind none, so the nodes are wired to the methods behind that copy.
    """

    def __init__(self, engine: KnowledgeEngine) -> None:
        """Build the network."""
        super().__init__(engine)
        nodes: list[Any] = [self.root_node]
        seen = set()
        for node in nodes:
            for place, child in enumerate(node.children):
                direct = getattr(child.node, f"_{child.callback.__name__}")
                node.children[place] = child._replace(callback=direct)
                if id(child.node) not in seen:
                    seen.add(id(child.node))
                    nodes.append(child.node)
        self._resets = [node._reset for node in nodes]

    def reset(self) -> None:
        """Empty each node once; experta would do so for every path that leads to it."""
        for empty in self._resets:
            empty()
