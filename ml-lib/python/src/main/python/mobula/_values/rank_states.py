"""Tells whether the ranks of a group report the same state. Their pickles may differ although it is the same."""

import ctypes
import os
import pickle
import sys
import types
import zlib
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from mobula._values.values import is_numpy

_TAKEN_FROM_RANK_0 = ("running_mean", "running_var")
"""The statistics of batch normalization, which data-parallel training replaces by those of rank 0 at each step."""


def checksum(state: object) -> int:
    """Covers numbers, texts, arrays and tensors on any device, also inside objects. Other things count as equal."""
    total = 0
    seen: dict[int, object] = {}
    todo: list[Any] = [state]
    while todo:
        part = todo.pop()
        if isinstance(part, int | float | str) or is_numpy(part, "generic"):
            total = zlib.crc32(ascii(part).encode(), total)
        elif isinstance(part, bytes | bytearray):
            total = zlib.crc32(part, total)
        elif is_numpy(part, "ndarray"):
            total = total if part.dtype.hasobject else zlib.crc32(part.tobytes(), total)
        elif "torch" in sys.modules and isinstance(part, sys.modules["torch"].Tensor):
            total = _with_tensor(part, total)
        elif isinstance(part, tuple):
            todo += part
        elif id(part) not in seen:
            seen[id(part)] = part
            todo += _inside(part)
    return total


def of_folder(folder: os.PathLike[str]) -> int:
    """Covers the names and the bytes of its files."""
    total = 0
    for file in sorted(filter(Path.is_file, Path(folder).rglob("*"))):
        total = zlib.crc32(bytes(file.relative_to(folder)), total)
        with file.open("rb") as opened:
            while piece := opened.read(1 << 20):
                total = zlib.crc32(piece, total)
    return total


def _inside(part: object) -> list[object]:
    if isinstance(part, list):
        return part
    if part is None or isinstance(part, type | types.ModuleType | types.FunctionType | set | frozenset):
        return []
    if not isinstance(part, Mapping):
        return _pickled_parts(part)
    keys = list(part)
    if all(type(key) is str for key in keys):
        keys = sorted(key for key in keys if not key.endswith(_TAKEN_FROM_RANK_0))
    return [part[key] for key in keys]


def _pickled_parts(part: object) -> list[object]:
    """The arguments and the state, without the attributes that the object leaves out of its pickle."""
    try:
        return list(part.__reduce_ex__(4)[1:3])
    except (TypeError, pickle.PicklingError):  # a reducer outside the class writes it
        return []


def _with_tensor(tensor: Any, total: int) -> int:
    own = (tensor.to_local() if hasattr(tensor, "to_local") else tensor).detach()  # a rank's shard
    if own.layout != sys.modules["torch"].strided or own.is_meta or own.is_nested or own.numel() == 0:
        return total
    dense = own.cpu().contiguous()
    return zlib.crc32((ctypes.c_char * (dense.numel() * dense.element_size())).from_address(dense.data_ptr()), total)
