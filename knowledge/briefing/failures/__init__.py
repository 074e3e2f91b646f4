"""Single failures as they are played, and the parts on which systems depend."""
