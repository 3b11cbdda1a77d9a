"""The model of a deployment, as the constructor of a replica gets it."""

import mmap
import os
from collections.abc import Mapping

from mobula._values import pickles

FILE = "model.mobula-value"
"""A model that is a Python object. `ModelValue` writes it in Java."""


def load(path: str) -> object:
    """The object in that file. Any other model stays a path."""
    if os.path.basename(path) != FILE:
        return path
    with open(path, "rb") as file:
        model = pickles.load(memoryview(mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY)))
    refuse_folder_address(model)
    return model


def is_folder_address(checkpoint: object) -> bool:
    """Whether it only names a folder that a sweep keeps. `FolderAddress` writes it in Java."""
    return isinstance(checkpoint, Mapping) and checkpoint.keys() == {"sweep", "trial", "hash", "parts", "bytes"}


def refuse_folder_address(model: object) -> None:
    if is_folder_address(model):
        raise TypeError(
            "The model only names a checkpoint folder of a sweep. Fetch it with copy_checkpoint, and give"
            " the deployment the path of the copy"
        )
