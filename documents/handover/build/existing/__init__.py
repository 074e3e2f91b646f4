"""The build plan of a site in operation: its changes first, and its checks last."""
