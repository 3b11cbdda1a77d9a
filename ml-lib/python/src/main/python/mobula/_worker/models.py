"""The model of a deployment, as the constructor of a replica gets it."""

import json
import mmap
import os

from mobula._worker import pickles

FILE = "model.mobula-value"
"""A model that is a Python object. `ModelValue` writes it in Java."""

_JSON_FILE = "model.mobula-json"
"""The checkpoint of a run, if it is plain data. `RunCheckpoint` writes it in Java."""


def load(path: str) -> object:
    """The object in one of those files. Any other model stays a path."""
    if os.path.basename(path) not in (FILE, _JSON_FILE):
        return path
    with open(path, "rb") as file:
        if path.endswith(_JSON_FILE):
            return json.load(file)
        return pickles.load(memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY)))
