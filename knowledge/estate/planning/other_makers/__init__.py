"""What products of other makers add: a backup store, replication, arbiters and appliances."""
