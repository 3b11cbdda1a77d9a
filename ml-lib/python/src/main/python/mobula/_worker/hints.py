"""Reads the annotations of a route's method, and says who honours them: Mobula, pydantic or nobody."""

from __future__ import annotations

import dataclasses
import importlib
import inspect
import types
import typing
import warnings
from collections.abc import AsyncIterable, Callable, Iterable, Iterator
from typing import Annotated, Any

from mobula._names import signature_of

Method = Callable[..., Any]

UNIONS = (typing.Union, types.UnionType)
_UNREADABLE = (NameError, AttributeError, TypeError, SyntaxError)
_OF_PYDANTIC = ("pydantic", "pydantic_core", "annotated_types")
_WEB_FRAMEWORKS = ("fastapi", "litestar", "ninja")
_SERVER = "deploy a FastAPI application as a server instead"


def _resolved(hint: Any, method: Method | None, *, markers: bool) -> Any:
    """Reads one annotation alone, because others may name what is imported only for type checkers."""
    holder = types.SimpleNamespace(__annotations__={"it": hint})
    names = getattr(inspect.unwrap(method), "__globals__", {}) if method else {}
    return typing.get_type_hints(holder, names, include_extras=markers)["it"]


def _read(hint: Any, method: Method | None = None, *, markers: bool) -> Any:
    try:
        return _resolved(hint, method, markers=markers)
    except _UNREADABLE:
        return hint


def without_markers(hint: Any) -> Any:
    """Replaces each `Annotated[T, ...]` by its T."""
    return _read(hint, markers=False)


def without_none(hint: Any) -> Any:
    choices = [each for each in typing.get_args(hint) if each is not type(None)]
    return choices[0] if typing.get_origin(hint) in UNIONS and len(choices) == 1 else hint


def returned(place: str, method: Method) -> Any:
    hint = signature_of(method).return_annotation
    try:
        return Any if hint is inspect.Parameter.empty else _resolved(hint, method, markers=True)
    except _UNREADABLE as unknown:
        raise TypeError(
            f"{place} has the annotation {hint}, which cannot be read: {unknown}."
            " Import its names in the method's module, or remove it"
        ) from None


def element_of(place: str, many: Any) -> Any:
    """Returns the annotation of the elements of a batch or a stream."""
    origin, arguments = typing.get_origin(many), typing.get_args(many)
    if origin is Annotated:
        if any(map(_belongs_to_pydantic, arguments[1:])):
            raise TypeError(f"{place} has a marker for a whole batch or stream. Put it on the type of the elements")
        return element_of(place, without_none(arguments[0]))
    is_many = isinstance(origin, type) and issubclass(origin, Iterable | AsyncIterable)
    return arguments[0] if is_many and arguments else Any


def is_record(hint: Any) -> bool:
    """Whether this is a dataclass or a `TypedDict`."""
    return isinstance(hint, type) and (dataclasses.is_dataclass(hint) or hasattr(hint, "__required_keys__"))


def fields_of(record: Any, *, markers: bool = False) -> dict[str, Any]:
    try:
        return typing.get_type_hints(record, include_extras=markers)
    except _UNREADABLE as unknown:
        raise TypeError(
            f"A route cannot read the fields of {record.__name__}: {unknown}. Import it in its module"
        ) from None


def required_keys(typed_dict: Any) -> list[str]:
    """`__required_keys__` overlooks a NotRequired in an annotation that is a text."""
    fields = fields_of(typed_dict, markers=True).items()
    return [name for name, each in fields if name in typed_dict.__required_keys__ and "NotRequired[" not in str(each)]


def aliased(hint: Any) -> Any:
    """Returns the type for which a `type` statement or a `NewType` stands, or None."""
    return hint.__value__ if type(hint).__name__ == "TypeAliasType" else getattr(hint, "__supertype__", None)


def is_pydantic(hint: Any) -> bool:
    """Whether this is a model or a dataclass of pydantic 2, which Mobula itself does not need."""
    return isinstance(hint, type) and hasattr(hint, "__pydantic_validator__")


def _libraries(value: Any) -> set[str]:
    """The top packages of the class, or of the value's class, and of its bases."""
    kind = value if isinstance(value, type) else type(value)
    return {str(each.__module__).partition(".")[0] for each in inspect.getmro(kind)}


def _belongs_to_pydantic(value: Any) -> bool:
    hooks = "__get_pydantic_core_schema__", "__get_pydantic_json_schema__", "__pydantic_validator__"
    return any(hasattr(value, hook) for hook in hooks) or not _libraries(value).isdisjoint(_OF_PYDANTIC)


def _is_field(value: Any) -> bool:
    return "pydantic" in _libraries(value) and any(each.__name__ == "FieldInfo" for each in type(value).__mro__)


def _is_marker(default: Any) -> bool:
    """Whether a default describes its parameter, and is no value for it."""
    return _is_field(default) or not _libraries(default).isdisjoint(_WEB_FRAMEWORKS)


def _is_of_fastapi(marker: Any, name: str) -> bool:
    return (type(marker).__module__, type(marker).__name__) == ("fastapi.params", name)


@dataclasses.dataclass(frozen=True)
class _Marker:
    value: Any


def _parts(hint: Any, seen: set[int]) -> Iterator[Any]:
    """Yields the types and markers within an annotation. What lies within a type of pydantic is left to pydantic."""
    origin, arguments = typing.get_origin(hint) or hint, typing.get_args(hint)
    if origin is Annotated:
        yield from map(_Marker, arguments[1:])
        arguments = arguments[:1]
    elif origin is typing.Literal:
        return
    elif isinstance(hint, dataclasses.InitVar):
        arguments = (hint.type,)
    else:
        yield origin
        if id(origin) in seen or _belongs_to_pydantic(origin):
            pass
        elif aliased(origin) is not None:
            seen.add(id(origin))
            arguments += (aliased(origin),)
        elif is_record(origin):
            seen.add(id(origin))
            arguments += tuple(fields_of(origin, markers=True).values())
            defaults = [each.default for each in getattr(origin, "__dataclass_fields__", {}).values()]
            yield from map(_Marker, filter(_is_marker, defaults))
    for each in arguments:
        yield from _parts(each, seen)


def has_records(hint: Any) -> bool:
    return any(map(is_record, _parts(hint, set())))


def uses_pydantic(hint: Any) -> bool:
    parts = (each.value if isinstance(each, _Marker) else each for each in _parts(hint, set()))
    return any(map(_belongs_to_pydantic, parts))


def check_markers(place: str, hint: Any) -> None:
    """Refuses the markers that would have no effect, such as a `Depends` that checks a login."""
    for marker in (each.value for each in _parts(hint, set()) if isinstance(each, _Marker)):
        is_foreign = not _libraries(marker).isdisjoint(_WEB_FRAMEWORKS) or ".v1" in type(marker).__module__
        is_note = isinstance(marker, str) or type(marker).__name__ == "Doc"
        if is_foreign or not (is_note or _belongs_to_pydantic(marker)):
            name = getattr(marker, "__name__", type(marker).__name__)
            raise TypeError(f"{place} has the marker {name}, which a route does not honour. Remove it, or {_SERVER}")


def pydantic_adapter(place: str, hint: Any) -> Any:
    """Returns a `TypeAdapter` for the whole annotation."""
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # pydantic warns that it leaves the default of a `Field` to its caller
            adapter = importlib.import_module("pydantic").TypeAdapter(hint)
            getattr(adapter, "rebuild", lambda: None)()
    except Exception as unfit:
        reason = str(unfit).partition("\n")[0].rstrip(".")
        raise TypeError(f"{place} needs pydantic 2, which cannot use its annotation {hint}: {reason}") from None
    return adapter


class Parameter:
    """A parameter of a route's method. It is refused at its creation if it has a marker that nobody honours."""

    def __init__(self, owner: str, method: Method, parameter: inspect.Parameter) -> None:
        self.name, self.kind = parameter.name, parameter.kind
        self.place = f"The parameter {self.name} of {owner}"
        hint, self._default = _read(parameter.annotation, method, markers=True), parameter.default
        markers = []
        if typing.get_origin(hint) is Annotated:
            hint, *markers = typing.get_args(hint)
        if _is_marker(self._default):
            markers.append(self._default)
            self._default = parameter.empty
        self.source = next((kind for kind in ("Query", "Path") for it in markers if _is_of_fastapi(it, kind)), None)
        """The source that a marker of FastAPI names. Such a marker is also a `Field` of pydantic."""
        for marker in markers:
            if not (self.source and _is_of_fastapi(marker, self.source)):
                check_markers(self.place, Annotated[Any, marker])
        check_markers(self.place, hint)
        fields = list(filter(_is_field, markers))
        if any(each.validation_alias not in (None, self.name) for each in fields):
            raise TypeError(f"{self.place} has an alias, which a route does not honour. Rename it, or {_SERVER}")
        optional = [each for each in fields if not each.is_required() and self._default is parameter.empty]
        self._field = optional[-1] if optional else None
        self.is_required = self._default is parameter.empty and not optional
        self.is_annotated = hint is not parameter.empty
        hint, self._markers = hint if self.is_annotated else Any, markers
        self.hint = self.marked(hint)
        """The annotation with all markers, also one that stands in the place of the default."""
        self.type = without_none(without_markers(hint))

    def marked(self, hint: Any) -> Any:
        """Returns another annotation with the markers of this parameter."""
        return typing.cast(Any, Annotated)[(hint, *self._markers)] if self._markers else hint

    def has_field_default(self) -> bool:
        """Whether the default lies in a `Field`, so that Python would not pass it."""
        return self._field is not None

    def default(self) -> Any:
        return self._field.get_default(call_default_factory=True) if self._field else self._default
