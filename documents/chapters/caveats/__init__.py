"""What to know before signing: risks, assumptions, and what was refused or not checked."""
