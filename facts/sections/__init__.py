"""What a design holds besides its answers: VMs, overrides, prices and signatures."""
