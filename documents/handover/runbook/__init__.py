"""The runbook: what an operator does after a failure, with the names and times of the design."""
