"""Other names under which a design file may give a key."""

KEY_ALIASES = {"rto": "outage", "rpo": "loss"}
"""Read wherever the key itself is valid, and never written."""
