"""What the customer is told in the chapters, and what is left to the appendices."""
