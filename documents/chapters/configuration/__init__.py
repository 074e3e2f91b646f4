"""The settings that complete a design: clusters, storage, networks and upgrades."""
