"""The parts and copies of a blueprint as steps, rows of the parameter sheet and tests."""
