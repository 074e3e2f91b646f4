"""Why this design: the variants and methods that were compared, and those that were taken."""
