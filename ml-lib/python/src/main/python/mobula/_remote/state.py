"""The saved state of actors. It is a pickle that has no code, so it gets the classes of the version that reads it."""

import abc
import functools
import inspect
import io
import pickle
import types
import warnings
from typing import Any

from mobula._errors import MobulaError, UnfitValue
from mobula._raised import summary
from mobula._remote import code, shapes, state_readers
from mobula._remote.changed_classes import ChangedClass

_Sent = dict[tuple[str, str], set[Any]]

_sent: _Sent = {}
"""The classes and functions that have come with the actor class of this worker, by module and name."""

_of_other_version: dict[int, tuple[bytes, bytes]] = {}
"""By the id of an actor: its state as this version writes it, and as it is stored. A read keeps unknown fields."""


class Restorable(abc.ABC):
    """The base class of an actor whose state is saved after each call, and of actors by key.

    A static method `migrate_state(stored)` may convert a state that no longer fits its classes. It gets a dict for each
    object of your own classes, and a name for each member of your enums. `restore` gets its result.

    Mobula compares the fields of each saved class with those of its new version. The fields are its annotations, its
    `__slots__` and the attributes that its methods assign. If an annotation has changed, the saved value must fit it,
    and so must each item of a collection. A saved `None` is checked only if the earlier annotation allowed it.
    """

    __slots__ = ()

    @abc.abstractmethod
    def snapshot(self) -> Any:
        """Returns the state to save. It must not contain refs or the handles of started actors."""

    @abc.abstractmethod
    def restore(self, state: Any, /) -> None:
        """Puts the saved state into a new object, before its first call."""


def check_complete(kind: Any) -> None:
    if inspect.isabstract(kind):
        raise TypeError(f"{kind.__name__} must define {' and '.join(sorted(kind.__abstractmethods__))}")
    if inspect.iscoroutinefunction(kind.snapshot) or inspect.iscoroutinefunction(kind.restore):
        raise TypeError(f"snapshot and restore of {kind.__name__} must not be async")
    if inspect.isfunction(inspect.getattr_static(kind, "migrate_state", None)):
        raise TypeError(f"migrate_state of {kind.__name__} must be a @staticmethod, because it runs without an object")


def use_classes_of(kind: type) -> None:
    """Runs before the first constructor, which may put a lock or a model into a global."""
    _sent.update(_sent_with(kind))


def _sent_with(kind: type) -> _Sent:
    sent: _Sent = {}
    parts = code.sent_with(kind, kind.__name__)
    # For slots, `dataclass` replaces the class with a second one. The methods of a frozen class still hold the first.
    slotted = [vars(part).get("__dataclass_params__", part) for part in parts if "__slots__" in vars(part)]
    for part in parts:
        if "__slots__" in vars(part) or vars(part).get("__dataclass_params__") not in slotted:
            sent.setdefault((part.__module__, part.__qualname__), set()).add(part)
    return sent


def snapshot(actor: Restorable) -> bytes:
    state = actor.snapshot()
    try:
        saved = _write(state)
    except Exception as error:
        raise UnfitValue(f"The snapshot of {type(actor).__name__} cannot be saved: {error}") from None
    if (of_other := _of_other_version.get(id(actor))) and of_other[0] == saved:
        return of_other[1]
    forget(actor)
    return saved


def restore(actor: Restorable, saved: bytes) -> None:
    try:
        state, keeps_stored_form, _ = _read(type(actor), saved, _sent)
        if keeps_stored_form:
            _of_other_version[id(actor)] = _write(state), saved
    except Exception as error:
        raise UnfitValue(
            f"This version of {type(actor).__name__} cannot read the saved state, which is kept. {summary(error)}"
        ) from None
    actor.restore(state)


def forget(actor: object) -> None:
    _of_other_version.pop(id(actor), None)


def own_version_of(module: str, name: str) -> Any:
    """The class with this name that has come with the actor class of this worker. None unless there is exactly one."""
    found = _sent.get((module, name), ())
    return next(iter(found)) if len(found) == 1 else None


def _write(state: Any) -> bytes:
    stream = io.BytesIO()
    pickler = _StatePickler(stream)
    pickler.dump(state)
    return shapes.add_to(stream.getvalue(), pickler.classes)


def try_on(kind: type, states: dict[str, bytes]) -> None:
    """Reads the stored states of some keys in this program, before the class becomes their new version."""
    sent = _sent_with(kind) if states else {}
    errors: list[str] = []
    unchecked: dict[str, frozenset[str]] = {}
    for key, saved in states.items():
        try:
            if classes := _read(kind, saved, sent).unchecked:
                unchecked[key] = classes
        except (ChangedClass, EOFError) as error:
            raise MobulaError(
                "CLASS_NOT_SHIPPED",
                f"This version of {kind.__name__} was not defined, because it cannot read the saved state of key "
                f"{key!r}. {summary(error)}. Undo the change, convert the state in a static method "
                "migrate_state(stored), or accept failing keys with options(check_states=False)",
            ) from error
        except Exception as error:  # only the workers may have a package or a GPU
            errors.append(summary(error))
    if errors:
        warnings.warn(
            f"{len(errors)} of {len(states)} states of {kind.__name__} cannot be checked here. {errors[0]}",
            stacklevel=3,
        )
    if unchecked:
        warnings.warn(
            f"Some keys of {kind.__name__}, such as key {next(iter(unchecked))!r}, were last saved by release "
            f"bab90e384, which did not record these classes: {', '.join(sorted(set().union(*unchecked.values())))}. "
            "If you have changed them, such as the values of an enum, these states may be read wrongly. "
            "Define the unchanged classes, and call each key once before you change them",
            stacklevel=3,
        )


def _read(kind: Any, saved: bytes, sent: _Sent) -> state_readers.Read:
    find_sent = functools.partial(_named, sent=sent)
    try:
        return state_readers.read(saved, find_sent)
    except ChangedClass:
        if not hasattr(kind, "migrate_state"):
            raise
    stored = state_readers.read_as_data(saved, find_sent)
    try:
        return state_readers.Read(kind.migrate_state(stored), False)
    except Exception as error:
        raise ChangedClass(f"Its migration has failed with {summary(error)}") from error


class _StatePickler(pickle.Pickler):
    def __init__(self, stream: io.BytesIO) -> None:
        super().__init__(stream, 5)
        self.classes: list[type] = []

    def reducer_override(self, part: Any) -> Any:
        if not isinstance(part, type | types.FunctionType):
            return NotImplemented
        if part.__name__ == "<lambda>":
            raise pickle.PicklingError("it contains a lambda. Use a named function, or a dict for a defaultdict")
        name = part.__module__, part.__qualname__
        if isinstance(part, type):
            self.classes.append(part)
        if name not in _sent and part.__module__ != "__main__":
            return NotImplemented
        # A class of that name may be the copy of a caller. Another function of that name has other variables.
        if _named(*name) is not part and getattr(part, "__closure__", None):
            raise pickle.PicklingError(f"it contains the closure {part.__qualname__}")
        return _named, name


def _named(module: str, name: str, sent: _Sent = _sent) -> Any:
    """Saved states name this function."""
    found = sent.get((module, name), set())
    if not found:
        raise LookupError(f"The actor's class does not use {name}. Give it an attribute such as `uses = [{name}]`")
    if len(found) > 1:
        raise LookupError(f"The actor's class uses two versions of {name}. Run the cells that use {name} again")
    return next(iter(found))
