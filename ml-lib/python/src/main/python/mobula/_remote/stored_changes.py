"""The changed globals that a step stores, and those that stay behind. Stored work names `StoredChange`."""

import importlib
import io
import os
import pickle
import sys
from collections.abc import Callable, Iterable
from pathlib import Path, PurePath
from types import ModuleType
from typing import Any, NamedTuple

from mobula._names import MAIN, has_name, target_of
from mobula._raised import summary
from mobula._settings import parts
from mobula._settings.changes import Change, Place
from mobula._settings.outline import MISSING
from mobula._settings.stand_ins import stand_in
from mobula._snapshot.code_hash import own_code_hash
from mobula._snapshot.digest import digest_with
from mobula._values import moved_paths, pickles

OF_PROGRAM, OF_WORKFLOW = 1 << 30, 1 << 31
"""The epochs of the changes that come after all imports of a script, and of a workflow."""

UNNAMED = "its value was not sent, because the code does not name it directly"

folder = Path()
"""A worker's copy of the project."""


class StoredChange(NamedTuple):
    """Has the fields and methods of a `SentChange` that a worker needs."""

    place: Place
    epoch: int
    is_inside: bool
    digest: str
    """Equal for equal values. Empty if the value cannot be pickled."""
    pickle: bytes | None
    arrays: list[bytes]
    problem: str
    """The reason why there is no pickle. Empty if the place was deleted."""
    made_by: str = ""
    """For a withheld value, the module whose import has made it. A worker that repeats this import lacks nothing."""

    @property
    def id(self) -> bytes:
        return ascii((*self[:4], self.problem)).encode()

    @property
    def held(self) -> tuple[()]:
        return ()

    @property
    def names_snapshot(self) -> bool:
        return self.place.module == MAIN or MAIN.encode() in (self.pickle or b"")

    def load(self) -> object:
        """A value that has not arrived fails at its use, unless the import has made an equal one."""
        problem = self.problem
        if self.pickle is not None:
            stream = io.BytesIO(moved_paths.arriving(memoryview(self.pickle)))
            try:
                return _Unpickler(stream, buffers=map(bytearray, self.arrays)).load()
            except Exception as error:
                problem = f"this worker cannot load it ({summary(error)})"
        if not problem:
            return MISSING
        own = parts.find(sys.modules[self.place.module], self.place.path).value
        if self.digest and self.digest == _Packer(folder, []).digest(own):
            return own
        return stand_in(
            f"The code uses {parts.name_of(*self.place)}, which was changed after its import, but {problem}."
            " Make the value at the import or inside the function, or pass it as an argument"
        )


def withhold(places: Iterable[Place]) -> list[StoredChange]:
    """Stores only the names, so that a worker notices a use."""
    return [StoredChange(place, OF_WORKFLOW, False, "", None, [], UNNAMED) for place in places]


def pack(
    changes: Iterable[Change], project: Path, modules: list[str], is_setting: Callable[[Change], bool]
) -> list[StoredChange]:
    """A setting that cannot travel fails at its use. Any other such value is left out, with a note."""
    packer, stored = _Packer(project, modules), []
    known: dict[int, tuple[str, bytes | None, list[bytes], str]] = {id(MISSING): ("deleted", None, [], "")}
    for one in changes:
        if id(one.value) not in known:
            known[id(one.value)] = packer.pack(one)
        change = StoredChange(one.place, one.epoch, one.is_inside, *known[id(one.value)])
        if change.problem and not is_setting(one):
            print(f"mobula: Steps have {one.place} as its module defines it, because {change.problem}", file=sys.stderr)
        else:
            stored.append(change)
    return stored


class _Packer(NamedTuple):
    project: Path
    modules: list[str]
    """The modules of the project that the code reaches."""

    def pack(self, one: Change) -> tuple[str, bytes | None, list[bytes], str]:
        try:
            pickled = pickles.Pickle(one.value, external=lambda part: self._twin(part, one.place))
        except Exception as error:
            return "", None, [], f"it cannot be pickled ({summary(error)})"
        digest = self.digest(one.value, one.place)
        return digest, pickled.stream, [bytes(array.raw()) for array in pickled.arrays], ""

    def digest(self, value: object, place: Place | None = None) -> str:
        def identify(part: Any) -> str | None:
            if twin := self._twin(part, place):
                return ascii(twin)
            if not callable(part):
                return None
            return target_of(part) if has_name(part) else own_code_hash(part, (self.project,))

        try:
            return digest_with(value, identify)
        except Exception:  # only for the value of a worker's import
            return ""

    def _twin(self, part: object, place: Place | None) -> tuple[str, ...] | None:
        """Names an object of which each worker has its own."""
        if type(part) in (int, float):  # long lists mostly have these
            return None
        if isinstance(part, ModuleType):
            return "module", part.__name__
        if (type(part) is str or isinstance(part, PurePath)) and f"{part}/".startswith(f"{self.project}/"):
            return "text" if isinstance(part, str) else "path", str(part)[len(str(self.project)) :]
        if type(part) is object:  # a marker that code compares with `is`
            for module in self.modules:
                own = vars(sys.modules.get(module, sys.modules[MAIN]))
                for name, value in own.items():
                    if value is part and Place(module, (name,)) != place:
                        return "global", module, name
        return None


class _Unpickler(pickle.Unpickler):
    def persistent_load(self, twin: tuple[str, ...]) -> object:
        kind, name, *rest = twin
        if kind in ("text", "path"):
            text = os.path.abspath(folder) + name
            return text if kind == "text" else Path(text)
        return Place(name, tuple(rest)).read() if rest else importlib.import_module(name)
