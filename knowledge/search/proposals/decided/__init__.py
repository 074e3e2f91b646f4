"""The proposals that stay as they were decided."""
