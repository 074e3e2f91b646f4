"""The table of the methods that could protect one workload, each built and assessed."""
