"""Starts servers and browsers, and times what they do."""
