"""The rows that need no failure to be played: support, load, lines and off-site copies."""
