"""Fits stored objects to classes that have changed, or refuses them. The rules are those of Java's `EarlierForm`."""

import dataclasses
import enum
import functools
import operator
import re
import types
import typing
from typing import Any

from mobula._remote.shapes import Shape, fields_of, shape_of


class ChangedClass(Exception):
    """A stored value might get another meaning."""


def names_of_value(stored: Shape, value: object) -> list[str]:
    """The member that had this value, or the flags that it consisted of. Empty if that is unknown."""
    for name, text in stored.items():
        if text == repr(value):
            return [name]
    bits = {int(text): name for name, text in stored.items() if text.isdigit() and int(text).bit_count() == 1}
    chosen = {bit: name for bit, name in bits.items() if isinstance(value, int) and value & bit}
    return list(chosen.values()) if sum(chosen) == value else []


def member(kind: type[enum.Enum], stored: Shape, value: object) -> Any:
    """A member keeps its name, whatever its value is now."""
    names = names_of_value(stored, value)
    if gone := [name for name in names if name not in kind.__members__]:
        raise ChangedClass(f"The enum {kind.__name__} no longer has the member {gone[0]}")
    return functools.reduce(operator.or_, (kind[name] for name in names)) if names else kind(value)


def fitted(kind: type, stored: Shape, values: dict[str, Any]) -> dict[str, Any]:
    """The attributes for an object of the present class. Without a stored shape, the values tell the earlier fields."""
    present, hints = shape_of(kind), fields_of(kind)
    earlier = stored or _fields_among(kind, values)
    added = [name for name in present if name not in earlier and name not in values]
    for name in earlier:
        if values.get(name) is None:
            continue
        if name not in present and added:
            raise ChangedClass(
                f"The field {name} of {kind.__name__} is gone and {added[0]} is new, "
                "so a renamed field might lose its value"
            )
        if (
            name in present
            and name in stored
            and stored[name] != present[name]
            and not _fits(values[name], hints[name])
        ):
            raise ChangedClass(
                f"The field {name} of {kind.__name__} was a {stored[name]}, and is now a {present[name]}"
            )
    return values | _defaults(kind, added)


def _fields_among(kind: type, values: dict[str, Any]) -> Shape:
    """Other classes than these may have attributes that were never fields."""
    has_only_fields = dataclasses.is_dataclass(kind) and not hasattr(kind, "__post_init__")
    if not (has_only_fields or hasattr(kind, "model_fields")):
        return {}
    unset = [name for name, field in getattr(kind, "__dataclass_fields__", {}).items() if not field.init]
    return dict.fromkeys([*unset, *(name for name in values if not hasattr(kind, name))], "")


def _fits(value: Any, hint: Any) -> bool:
    """True also for an annotation that is no plain class, union or collection."""
    if isinstance(hint := getattr(hint, "__forward_arg__", hint), str):
        classes = {kind.__name__: kind for kind in type(value).__mro__}
        try:
            hint = eval(hint, vars(typing) | classes)
        except Exception:  # a worker lacks the names that only annotations use
            return not classes.keys().isdisjoint(re.findall(r"\w+", hint))
    origin, parts = typing.get_origin(hint) or hint, typing.get_args(hint)
    if origin in (typing.Union, types.UnionType):
        return any(_fits(value, part) for part in parts)
    if not isinstance(origin, type) or origin.__module__ == "typing":
        return True
    try:
        if not isinstance(value, int | float if origin is float else origin):
            return False
    except TypeError:  # a protocol or a TypedDict
        return True
    if parts and isinstance(value, list | set | frozenset | dict) and value:
        return any(_fits(item, parts[0]) for item in value)
    return True


def _defaults(kind: type, names: list[str]) -> dict[str, Any]:
    """Those of a dataclass or a pydantic model. Any other class has its defaults as attributes."""
    defaults = {}
    for name in names:
        if field := getattr(kind, "__dataclass_fields__", {}).get(name):
            value = field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
            if value is not dataclasses.MISSING:
                defaults[name] = value
        elif (field := getattr(kind, "model_fields", {}).get(name)) and not field.is_required():
            defaults[name] = field.get_default(call_default_factory=True)
    return defaults
