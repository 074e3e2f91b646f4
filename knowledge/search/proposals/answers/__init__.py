"""The answers that are proposed for open points, one module for each subject."""
