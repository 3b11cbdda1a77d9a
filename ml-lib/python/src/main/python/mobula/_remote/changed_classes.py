"""Fits stored objects to classes that have changed, or refuses them. The rules are those of Java's `EarlierForm`."""

import collections
import copy
import dataclasses
import enum
import functools
import numbers
import operator
import re
import types
import typing
from typing import Any

from mobula._remote.shapes import Shape, fields_of, shape_of

_WIDER: dict[type, type] = {int: numbers.Integral, float: numbers.Real}
_NO_DEFAULT = "_MISSING_TYPE", "sentinel", "PydanticUndefinedType"
"""The class of a script has copies of these marks, so only their types tell."""


class ChangedClass(Exception):
    """A stored value might get another meaning."""


def check_layout(kind: type, stored: Shape) -> None:
    present = shape_of(kind).layout
    if present and present.split()[0] != stored.layout.split()[0]:
        raise ChangedClass(f"{kind.__name__} has changed its kind from {stored.layout} to {present}")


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
        if name in stored and name not in present and hasattr(kind, name):
            raise ChangedClass(f"The field {name} of {kind.__name__} is now an attribute of the class")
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
    values = values | _defaults(kind, added)
    if stored.layout and (missing := [name for name in added if name not in values and _is_required(kind, name)]):
        raise ChangedClass(f"The new field {missing[0]} of {kind.__name__} has no default")
    return values


def _is_required(kind: type, name: str) -> bool:
    if field := getattr(kind, "__dataclass_fields__", {}).get(name):
        return bool(field.init)
    return name in getattr(kind, "model_fields", ())


def _fields_among(kind: type, values: dict[str, Any]) -> dict[str, str]:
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
    if origin is typing.Literal:
        return value in parts
    if origin is typing.Annotated or hasattr(hint, "__supertype__"):
        return _fits(value, parts[0] if parts else hint.__supertype__)
    if not isinstance(origin, type) or origin.__module__ == "typing":
        return True
    try:
        if not isinstance(value, _WIDER.get(origin, origin)):
            return False
    except TypeError:  # a protocol or a TypedDict
        return True
    if parts and isinstance(value, list | tuple | set | frozenset | dict | collections.deque) and value:
        return any(_fits(item, parts[0]) for item in value)
    return True


def _defaults(kind: type, names: list[str]) -> dict[str, Any]:
    """Those of a dataclass or a pydantic model. Any other class has its defaults as attributes."""
    fields: dict[str, Any] = {}
    for holder in "__dataclass_fields__", "model_fields", "__private_attributes__":
        fields |= getattr(kind, holder, {})
    defaults = {}
    for name in filter(fields.__contains__, names):
        make, value = fields[name].default_factory, fields[name].default
        if callable(make):
            defaults[name] = make()
        elif type(value).__name__ not in _NO_DEFAULT:
            defaults[name] = value if dataclasses.is_dataclass(kind) else copy.deepcopy(value)
    return defaults
