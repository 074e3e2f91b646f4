"""Faults and their fixes in words."""
