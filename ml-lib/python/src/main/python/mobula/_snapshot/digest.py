"""Digests of the arguments of steps. Equal values must have equal digests in every process."""

import hashlib
import pickle
import re
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from mobula._snapshot.code_hash import own_code_hash

_NAME = re.compile(rb"work-[0-9a-f]{32}")
code_name = b""
"""The name of the node's original copy of the project, if this worker runs in the folder of a run."""
tops: tuple[str, ...] = ()
"""The places of a program's project. They differ between nodes, so a path counts from there."""


def digest(value: object, roots: tuple[Path, ...] = ()) -> str:
    """Does not depend on the order of sets, on which parts are the same object, or on where an array lies.

    A pickle only names functions and classes, so the code of those within the roots is added.
    """
    return digest_with(value, lambda part: own_code_hash(part, roots) if callable(part) else None)


def digest_with(value: object, identify: Callable[[Any], str | None]) -> str:
    """`identify` gives the text that stands for a part with code, and None for any other part."""
    try:
        return _Digester(identify, follows_cycles=False).of(value)
    except (RecursionError, ValueError):
        return _Digester(identify, follows_cycles=True).of(value)


def without_run(data: bytes) -> bytes:
    """Makes a path in the folder of a run count like the same path in the node's original copy.

    So a task whose argument comes from `__file__` is the same task in a replay, in whichever copy that runs.
    Both names have the same length, which a pickle needs.
    """
    return _NAME.sub(code_name, data) if code_name else data


class _Hash:
    def __init__(self) -> None:
        self.sha = hashlib.sha256()

    def write(self, data: Any) -> None:
        self.sha.update(without_run(data) if isinstance(data, bytes) else data)


class _Digester(pickle.Pickler):
    def __init__(self, identify: Callable[[Any], str | None], follows_cycles: bool) -> None:
        self._identify = identify
        self._hash = _Hash()
        super().__init__(self._hash, 5)
        self.fast = not follows_cycles

    def of(self, value: object) -> str:
        self.dump(value)
        return self._hash.sha.hexdigest()[:32]

    def persistent_id(self, value: Any) -> str | None:
        kind = type(value)
        if kind in (set, frozenset) and self.fast:
            return "set " + " ".join(sorted(_Digester(self._identify, follows_cycles=False).of(one) for one in value))
        for top in tops if isinstance(value, str | Path) else ():
            if top in str(value):
                return "path " + str(value).replace(top, "")
        if kind is pickle.PickleBuffer:
            return "buffer " + hashlib.sha256(value.raw()).hexdigest()
        if code := self._identify(value):
            return "code " + code
        torch = sys.modules.get("torch")
        if torch is not None and isinstance(value, torch.Tensor) and value.layout == torch.strided:
            # PyTorch writes the address of the memory into its pickles.
            raw = value.detach().cpu().contiguous().reshape(-1).view(torch.uint8).numpy()
            return f"tensor {value.dtype} {tuple(value.shape)} {hashlib.sha256(raw).hexdigest()}"
        return None
