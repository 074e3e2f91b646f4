"""The shapes and texts of a slide."""

from pptx.enum.shapes import MSO_SHAPE_TYPE


def leaves(shapes):
    for shape in shapes:
        yield from leaves(shape.shapes) if shape.shape_type == MSO_SHAPE_TYPE.GROUP else [shape]


def texts(slide):
    return [shape.text for shape in leaves(slide.shapes) if shape.has_text_frame and shape.text]
