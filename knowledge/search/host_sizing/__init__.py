"""Hosts and clusters for a load: arithmetic on the blueprint, without rules."""
