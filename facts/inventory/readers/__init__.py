"""Reads the rows of a table with known columns into VMs, disks, hosts and measurements."""
