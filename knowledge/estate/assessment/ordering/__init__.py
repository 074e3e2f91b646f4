"""The order list of a blueprint, and what it costs."""
