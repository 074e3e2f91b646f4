"""What a signature records of the briefing, and how it compares with that of today."""
