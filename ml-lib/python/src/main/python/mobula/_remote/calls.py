"""The arguments and results of calls of functions, constructors and methods."""

import inspect
from typing import Any, NamedTuple

from mobula._remote import options
from mobula._remote.connection import Connection
from mobula._remote.generators import ObjectRefGenerator
from mobula._remote.messages import Kind, Outgoing
from mobula._remote.refs import ObjectRef
from mobula._remote.values import Packed, Received


class Arguments(NamedTuple):
    positional: list[Any]
    named: dict[str, Any]
    setting: Any
    """The option `retry_exceptions`; for a constructor, the actor's `max_concurrency` and description."""
    inherited: options.Strategy | None = None
    puts_each: bool = False
    """Whether the result is a list with a ref for each yielded value."""

    def write(self, connection: Connection, message: Outgoing, callee: str) -> Outgoing:
        """Takes the refs out. The JVM waits for their values."""
        every: tuple[tuple[int | str, Any], ...] = (*enumerate(self.positional), *self.named.items())
        refs = {place: value._held for place, value in every if isinstance(value, ObjectRef)}
        for place in refs:
            self._set(place, None)
        Packed((*self, list(refs)), f"An argument of {callee}").write(connection, message)
        message.numbers.append(len(refs))
        return connection.name(message, *refs.values())

    @staticmethod
    def load(values: list[Received]) -> "Arguments":
        *parts, places = values[0].load()
        arguments = Arguments(*parts)
        for place, value in zip(places, values[1:], strict=True):
            arguments._set(place, value.load())
        return arguments

    def _set(self, place: int | str, value: Any) -> None:
        if isinstance(place, int):
            self.positional[place] = value
        else:
            self.named[place] = value


def submit(connection: Connection, order: Outgoing, results: int) -> Any:
    """A generator, None, a ref or a list of refs."""
    is_method = order.kind is Kind.CALL
    made = connection.order(order, results + is_method if results > 1 else 1)
    if results == options.STREAM:
        return ObjectRefGenerator(made[0])
    refs: list[ObjectRef[Any]] = [ObjectRef(held, None, made[-1] if is_method else None) for held in made[:results]]
    return refs[0] if results == 1 else refs or None


def is_generator(function: Any) -> bool:
    return inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function)


def is_async(kind: Any) -> bool:
    functions = (kind.__init__, *methods(kind).values())
    return any(inspect.iscoroutinefunction(one) or inspect.isasyncgenfunction(one) for one in functions)


def methods(kind: type) -> dict[str, Any]:
    own = (name for base in kind.__mro__[:-1] for name in vars(base) if name not in ("__init__", "__new__"))
    return {name: found for name in own if inspect.isroutine(found := getattr(kind, name, None))}


def check_arguments(callee: Any, name: str, args: tuple[Any, ...], kwargs: dict[str, Any]) -> None:
    """Fails at the call, because nobody may ever read its result."""
    try:
        signature = inspect.signature(callee, follow_wrapped=False)
    except ValueError:
        return  # some built-in functions have none
    try:
        signature.bind(*args, **kwargs)
    except TypeError as error:
        raise TypeError(f"{name}.remote(): {error}") from None
