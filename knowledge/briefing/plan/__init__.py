"""The one plan of a design with faults."""
