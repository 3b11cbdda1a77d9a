"""Lets the parts of a value share objects, although each part is a pickle of its own (ADR 109).

Java and expressions can take single parts out of a dict, so each part must be complete. The objects that the same parts
reach form a layer. A part consists of its layers and a rest, and a message loads each layer only once.
"""

import contextvars
import datetime
import enum
import inspect
import io
import numbers
import pickle
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from mobula._names import findable, released_as
from mobula._values.pickles import Pickle

Path = tuple[Any, ...]
"""The keys and indexes that lead to a place within a value."""

Address = tuple[int, int]
"""The number of a layer, and the index of an object in it."""

_IMMUTABLE = (
    *(str, bytes, numbers.Number, tuple, frozenset, range, slice, enum.Enum),
    *(type, datetime.date, datetime.time, datetime.timedelta, datetime.tzinfo),
)
_LABELS = {
    ("pathlib", "PurePath"),
    ("numpy", "dtype"),
    ("numpy", "generic"),
    ("torch", "dtype"),
    ("pandas", "Index"),
    ("pandas", "ExtensionDtype"),
}
"""Classes whose objects do not change, and neither does anything within them."""

_PLAIN_DATA = -1
"""Stands for the plain lists and dicts among the numbers of the parts."""


class Outline(NamedTuple):
    """The plain data of a dict that has parts."""

    keys: list[str]
    paths: list[Path]
    """The place of each part."""
    containers: list[tuple[Path, Any]]


def join(parts: Sequence[Pickle], outline: Outline | None = None, *, with_first: bool = False) -> list[Pickle]:
    """The parts, of which those that share an object are pickled anew.

    Args:
        with_first: only the objects of the first part count, because no other two parts will meet.
    """
    containers = outline.containers if outline else []
    layers = _layers(parts, {id(container) for _, container in containers}, with_first)
    if not layers:
        return list(parts)
    import hashlib  # slow to import, and rarely needed

    addresses = {id(one): (n, i) for n, (_, objects) in enumerate(layers) for i, one in enumerate(objects)}
    numbers_of: dict[int, list[int]] = defaultdict(list)
    pickles, name = [], hashlib.sha256()
    for number, (holders, objects) in enumerate(layers):
        pickles.append(Pickle(objects, external=_in_layers_below(number, addresses)))
        for piece in pickles[-1].pieces():
            name.update(piece)
        for holder in holders - {_PLAIN_DATA}:
            numbers_of[holder].append(number)
    rests = {n: Pickle(parts[n].value, external=_in_layers_below(len(layers), addresses)) for n in sorted(numbers_of)}
    for n, rest in rests.items():
        name.update(b"%d " % n + rest.stream)
    links = [(path, addresses[id(container)]) for path, container in containers if id(container) in addresses]

    joined = list(parts)
    for n, rest in rests.items():
        own = {number: pickles[number] for number in numbers_of[n]}
        own_links = [link for link in links if link[1][0] in own]
        place = (outline.keys, outline.paths[n], own_links) if outline and own_links else None
        contents = {number: (layer.stream, layer.arrays) for number, layer in own.items()}
        joined[n] = Pickle(_Call(name.hexdigest(), n, contents, (rest.stream, rest.arrays), place))
    return joined


def _layers(parts: Sequence[Pickle], plain: set[int], with_first: bool) -> list[tuple[frozenset[int], list[Any]]]:
    """The holders and the objects of each layer. A layer can refer only to earlier ones, which have more holders."""
    seen, repeated = set(plain), set[int]()
    for n, part in enumerate(parts):
        repeated |= part.objects.keys() & seen
        if n == 0 or not with_first:
            seen |= part.objects.keys()
    found: dict[int, tuple[Any, list[int]]] = {}
    for n, part in enumerate(parts):
        for _, one in sorted(part.objects[key] for key in part.objects.keys() & repeated):
            found.setdefault(id(one), (one, [_PLAIN_DATA] if id(one) in plain else []))[1].append(n)
    fixed = _fixed([one for one, _ in found.values()])
    if "pandas" in sys.modules and found.keys() - fixed:  # slices of a frame have one array of column names
        index = sys.modules["pandas"].Index
        fixed |= {id(one._data) for part in parts for _, one in part.objects.values() if type(one) is index}
    layers = defaultdict(list)
    for key, (one, holders) in found.items():
        if key not in fixed:
            layers[frozenset(holders)].append(one)
    return sorted(layers.items(), key=lambda layer: -len(layer[0]))


def _fixed(objects: list[Any]) -> set[int]:
    """The ids of the objects whose copies do as well. Without them, most parts share nothing and stay as they are."""
    ids, labels = set[int](), []
    for one in objects:
        if isinstance(one, type):  # each frame of pandas, for example, pickles a list that belongs to its class
            ids.update(id(member) for base in one.__mro__ for member in vars(base).values())
        if isinstance(one, _IMMUTABLE) or inspect.isroutine(one):
            ids.add(id(one))
        elif any((kind.__module__.partition(".")[0], kind.__name__) in _LABELS for kind in type(one).__mro__):
            labels.append(one)
    return ids.union(Pickle(labels, lists_objects=True).objects) if labels else ids


def _in_layers_below(limit: int, addresses: dict[int, Address]) -> Callable[[object], Address | None]:
    def address(value: object) -> Address | None:
        found = addresses.get(id(value))
        return found if found and found[0] < limit else None

    return address


class _Call:
    def __init__(self, *arguments: object) -> None:
        self._arguments = arguments

    def __reduce__(self) -> tuple[object, ...]:
        return findable(load_part), self._arguments


class _Layers(dict[int, list[Any]]):
    """The loaded layers of one value."""

    def load(self, stream: bytes, arrays: list[memoryview]) -> Any:
        layers = self

        class Reader(pickle.Unpickler):
            def persistent_load(self, address: Address) -> Any:
                return layers[address[0]][address[1]]

        return Reader(io.BytesIO(stream), buffers=arrays).load()


class _Waiting(NamedTuple):
    """A loaded part, or a dict around it, whose whole dict has not been read yet."""

    value: Any
    path: Path
    keys: list[str]
    links: list[tuple[Path, Any]]


class Message:
    """Loads the parts of one message, while it is the context of a `with` statement."""

    def __init__(self) -> None:
        self._values: dict[str, list[_Layers]] = defaultdict(list)
        self._counts: dict[tuple[str, int], int] = defaultdict(int)
        self._waiting: dict[int, list[_Waiting]] = defaultdict(list)

    def __enter__(self) -> "Message":
        self._token = _current.set(self)
        return self

    def __exit__(self, *_: object) -> None:
        _current.reset(self._token)

    def layers(self, name: str, part: int) -> _Layers:
        """Equal results of two tasks have one name. So a part that comes again belongs to another value."""
        count = self._counts[name, part]
        self._counts[name, part] += 1
        if count == len(self._values[name]):
            self._values[name].append(_Layers())
        return self._values[name][count]

    def wait(self, waiting: _Waiting) -> None:
        self._waiting[id(waiting.value)].append(waiting)

    def linked(self, fields: dict[str, Any]) -> Any:
        """Takes each dict of the message, inner ones first. Replaces plain data by the object that a part holds."""
        whole = [fields]
        for waiting in list(self._around(fields)) if self._waiting else ():
            if len(waiting.path) > 1:
                self.wait(waiting._replace(value=fields, path=waiting.path[:-1]))
            elif fields.keys() == set(waiting.keys):
                for path, held in waiting.links:
                    _replace(whole, (0, *path), held)
        return whole[0]

    def _around(self, fields: dict[str, Any]) -> Iterator[_Waiting]:
        for key, value in fields.items():
            yield from (one for one in self._waiting.get(id(value), ()) if one.path[-1] == key)


def _replace(owner: Any, path: Path, held: Any) -> None:
    with suppress(LookupError, TypeError, ValueError, RecursionError):  # a file has put other data at this place
        for key in path[:-1]:
            owner = owner[key]
        if owner[path[-1]] == held or repr(owner[path[-1]]) == repr(held):  # NaN differs from itself
            owner[path[-1]] = held


_current: contextvars.ContextVar[Message] = contextvars.ContextVar("message")


@released_as("mobula._worker.sharing:load_part")
def load_part(
    name: str,
    number: int,
    contents: dict[int, tuple[bytes, list[memoryview]]],
    rest: tuple[bytes, list[memoryview]],
    place: tuple[list[str], Path, list[tuple[Path, Address]]] | None,
) -> Any:
    """Stored pickles name this function."""
    message = _current.get(None) or Message()
    layers = message.layers(name, number)
    for layer, content in contents.items():
        if layer not in layers:
            layers[layer] = layers.load(*content)
    value = layers.load(*rest)
    if place:
        keys, path, links = place
        message.wait(_Waiting(value, path, keys, [(at, layers[layer][index]) for at, (layer, index) in links]))
    return value
