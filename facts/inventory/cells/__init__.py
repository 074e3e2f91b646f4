"""What the text of one cell means: a figure, an operating system, a product, a purpose."""
