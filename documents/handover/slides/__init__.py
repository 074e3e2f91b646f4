"""The drawings as a PowerPoint deck."""
