"""How the planned changes are made to an estate in operation."""
