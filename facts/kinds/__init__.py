"""The kinds of second copy and of host storage, each as one entry of a table."""
