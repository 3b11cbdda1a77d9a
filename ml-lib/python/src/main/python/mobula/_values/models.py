"""The model of a deployment, as the constructor of a replica gets it."""

import mmap
import os

from mobula._values import pickles

FILE = "model.mobula-value"
"""A model that is a Python object. `ModelValue` writes it in Java."""


def load(path: str) -> object:
    """The object in that file. Any other model stays a path."""
    if os.path.basename(path) != FILE:
        return path
    with open(path, "rb") as file:
        return pickles.load(memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY)))
