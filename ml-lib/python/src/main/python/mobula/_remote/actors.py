"""Actor classes, and the handles of their actors."""

from __future__ import annotations

import base64
import pickle
from collections.abc import Callable
from typing import Any, NamedTuple, NoReturn, TypeVar

from mobula._protocol.messages import Call, Held
from mobula._protocol.packing import Inside, Objects
from mobula._remote import calls, java, options, state
from mobula._remote.code import Code, Constant
from mobula._remote.options import Given
from mobula._remote.program import current
from mobula._snapshot import by_value

F = TypeVar("F")
_METHOD_OPTIONS = "_mobula_options"
_DEFAULT_COROUTINES = 1000

own_description: tuple[Any, ...] = ()
"""Describes the actor of this process, whose constructor cannot wait for an answer from itself."""


class _Description(NamedTuple):
    """What a caller must know of an actor. The factories of detached actors store it."""

    name: str
    is_concurrent: bool
    retries: int
    methods: dict[str, Given]
    is_java: bool = False
    """Whether Java has started it. Only a call tells which methods it has."""


_OF_JAVA = _Description("from Java", False, 0, {}, is_java=True)


def method(**given: Any) -> Callable[[F], F]:
    """Gives a method of an actor class its default options."""
    own = options.checked(given, options.OF_METHOD, "methods")

    def decorate(function: F) -> F:
        setattr(function, _METHOD_OPTIONS, own)
        return function

    return decorate


def options_of(function: Any) -> dict[str, Any]:
    return getattr(function, _METHOD_OPTIONS, {})


def type_of(kind: type) -> str:
    """The name of an actor's class in lists and messages."""
    return f"{kind.__module__}.{kind.__name__}"


class ActorClass(Constant):
    """A class whose instances run as actors, each in a process of its own."""

    def __init__(self, code: Code, given: Given) -> None:
        self.__name__ = code.name
        self.__doc__ = code.target.__doc__
        self._code = code
        self._given = given

    def remote(self, /, *args: Any, **kwargs: Any) -> ActorHandle:
        """Starts an actor. Its calls wait for the constructor."""
        given, kind = self._given, self._code.target
        calls.check_arguments(kind, self.__name__, args, kwargs)
        if "name" not in given and (given.get("get_if_exists") or given.get("lifetime") == "detached"):
            raise ValueError('get_if_exists and lifetime="detached" need the option name')
        concurrency = given.get("max_concurrency", _DEFAULT_COROUTINES if calls.is_async(kind) else 1)
        description = self._describe(concurrency)
        connection = current()
        own = {
            **self._saving(concurrency),
            "type": type_of(kind),
            "isConcurrent": description.is_concurrent,
            "description": base64.b64encode(by_value.dumps(tuple(description))).decode(),
            "namespace": given.get("namespace", connection.namespace),
            "restarts": given.get("max_restarts", 0),
            "retries": description.retries,
            "isDetached": given.get("lifetime") == "detached",
            "mayExist": given.get("get_if_exists", False),
        }
        sent = options.send_placed(connection, given, own, is_actor=True)
        code = Code(kind, self.__name__, outlives_program=True) if own["isDetached"] else self._code
        arguments = calls.Arguments(list(args), kwargs, (concurrency, tuple(description)), options.of_children(given))
        packed, dependencies = arguments.pack(self.__name__)
        handle = _ask_for_handle("start", sent, code.held(connection), packed, Objects(dependencies))
        assert handle is not None
        handle._mobula.description = None if own["mayExist"] else description
        return handle

    def _saving(self, concurrency: int) -> Given:
        if not issubclass(self._code.target, state.Restorable):
            if "snapshot_every" in self._given:
                raise ValueError(f"snapshot_every needs a saved actor. Let {self.__name__} extend mobula.Restorable")
            return {}
        state.check_complete(self._code.target)
        if concurrency > 1:
            raise ValueError(f"{self.__name__} is Restorable, so its calls cannot overlap. Set max_concurrency=1")
        return {"isSaved": True, "snapshotNanos": options.nanos("snapshot_every", self._given.get("snapshot_every", 0))}

    def _describe(self, concurrency: int) -> _Description:
        methods: dict[str, Given] = {
            name: ({"num_returns": "streaming"} if calls.is_generator(one) else {}) | options_of(one)
            for name, one in calls.methods(self._code.target).items()
        }
        retries = options.retries(self._given.get("max_task_retries", 0))
        return _Description(self.__name__, concurrency > 1, retries, methods)

    def options(self, **changes: Any) -> ActorClass:
        """This class with other options."""
        return ActorClass(self._code, options.changed(self._given, changes, options.OF_ACTOR, "actors"))

    def __getattr__(self, name: str) -> Any:
        """Methods may read the attributes of their class by its name."""
        if name.startswith("__") or name == "_code":
            raise AttributeError(name)
        return getattr(self._code.target, name)

    def __call__(self, *args: Any, **kwargs: Any) -> NoReturn:
        raise TypeError(f"{self.__name__} is an actor class. Start an actor with {self.__name__}.remote(…)")

    def __mro_entries__(self, bases: object) -> NoReturn:
        raise TypeError(f"No class can extend the actor class {self.__name__}. Give both a plain base class")


class _Actor:
    def __init__(self, held: Held, identity: str, description: _Description | None) -> None:
        self.held = held
        self.id = identity
        self.description = description

    def describe(self) -> _Description:
        """For an actor that was found by its name, this waits for the constructor."""
        if self.description is None:
            connection = current()
            with connection.waiting():
                text = connection.ask("describe", self.held)
            self.description = _OF_JAVA if text is None else _Description(*pickle.loads(base64.b64decode(text)))
        return self.description

    def __reduce__(self) -> tuple[Any, ...]:
        return _Actor, (Inside(self.held), self.id, self.description)


class ActorHandle(Constant):
    """Its attributes are the actor's methods. The actor ends with its last handle, unless it is detached."""

    def __init__(self, actor: _Actor) -> None:
        self._mobula = actor

    def __getattr__(self, name: str) -> ActorMethod:
        description = self._mobula.describe()
        if description.is_java:
            if name.startswith("_"):  # notebooks and libraries probe for such names
                raise AttributeError(f"'{name}' begins with an underscore, so Python cannot call it in a Java actor")
        elif name not in description.methods or name in ("__getstate__", "__setstate__"):
            public = ", ".join(sorted(one for one in description.methods if not one.startswith("_")))
            raise AttributeError(f"The actor {description.name} has no method '{name}'. It has: {public}")
        found = vars(self)[name] = ActorMethod(self._mobula, name, description.methods.get(name, {}))
        return found

    def __reduce__(self) -> tuple[Any, ...]:
        return ActorHandle, (self._mobula,)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, ActorHandle) and self._mobula.id == other._mobula.id

    def __hash__(self) -> int:
        return hash(self._mobula.id)

    def __repr__(self) -> str:
        known = self._mobula.description
        return f"Actor({known.name + ', ' if known else ''}{self._mobula.id})"


class ActorMethod(Constant):
    def __init__(self, actor: _Actor, name: str, given: Given) -> None:
        self._actor = actor
        self._name = name
        self._given = given
        self._results = options.results(given, False)
        self._options: Held | None = None

    def remote(self, /, *args: Any, **kwargs: Any) -> Any:
        """Calls the method, and returns its ref at once. The calls of one process start in their order."""
        connection = current()
        retried = self._given.get("retry_exceptions")
        description = self._actor.describe()
        if self._options is None:
            own = {
                "method": self._name,
                "isUnlisted": not self._given.get("enable_task_events", True),
                "isJava": description.is_java,
                "results": self._results or 1,
                "isConcurrent": description.is_concurrent,
                "retries": description.retries,
                "retriesExceptions": bool(retried),
            }
            self._options = options.send(connection, own)
        dependencies: list[Held] = []
        if description.is_java:
            arguments = java.arguments(self._name, args, kwargs)
        else:
            packed, dependencies = calls.Arguments(list(args), kwargs, retried).pack(self._name)
            arguments = packed.value(connection)
        made = connection.new_objects(self._results + 1 if self._results > 1 else 1)
        connection.send(Call(made, self._options, self._actor.held, arguments, dependencies))
        return calls.results(made, self._results, made[-1])

    def options(self, **changes: Any) -> ActorMethod:
        """This method with other options."""
        if changes and self._actor.describe().is_java:
            raise ValueError(f"The calls of a Java actor have no options, but got: {', '.join(changes)}")
        return ActorMethod(self._actor, self._name, options.changed(self._given, changes, options.OF_METHOD, "methods"))

    def __reduce__(self) -> tuple[Any, ...]:
        return ActorMethod, (self._actor, self._name, self._given)

    def __call__(self, *args: Any, **kwargs: Any) -> NoReturn:
        raise TypeError(f"{self._name} is a method of an actor. Call {self._name}.remote(…), and get() its result")


def _ask_for_handle(name: str, *arguments: object) -> ActorHandle | None:
    found = current().ask(name, *arguments)
    return found and ActorHandle(_Actor(found["handle"], found["id"], None))


def own_handle() -> ActorHandle:
    if (handle := _ask_for_handle("own_handle")) is None:
        raise RuntimeError("current_actor exists only inside an actor. The handle of a key is by_key(name).of(key)")
    handle._mobula.description = _Description(*own_description)
    return handle


def get_actor(name: str, namespace: str | None = None) -> ActorHandle:
    """Finds an actor by its name, also one that Java has started. Raises ValueError if there is none."""
    namespace = namespace or current().namespace
    if (handle := _ask_for_handle("find", namespace, name)) is None:
        raise ValueError(
            f"The namespace {namespace!r} has no actor {name!r}. An actor ends with its last handle, unless it is"
            " detached. Two programs share names only if both give init() the same namespace."
            " Java programs use the namespace 'default'"
        )
    return handle


def kill(actor: ActorHandle, *, no_restart: bool = True) -> None:
    """Ends an actor at once. With `no_restart=False`, it restarts within its `max_restarts`."""
    if not isinstance(actor, ActorHandle):
        raise ValueError(f"kill() takes an actor's handle, not a {type(actor).__name__}. For a task, use cancel()")
    current().ask("kill", actor._mobula.held, not no_restart)
