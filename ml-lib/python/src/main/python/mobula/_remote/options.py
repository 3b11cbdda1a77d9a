"""Checks the options that users give, and turns them into those that `Options` reads in Java."""

import math
import numbers
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from mobula._protocol.connection import Connection
from mobula._protocol.messages import Held
from mobula._values.values import data

STREAM = -1
_UNLIMITED = 1_000_000_000
_MAX_RESULTS = 100_000
_MAX_SECONDS = 9_000_000_000
_RESOURCES = {"num_cpus": "cpu", "num_gpus": "gpu", "memory": "memory"}
RAY_NAMES = {"cpu": "CPU", "gpu": "GPU"}

Given = Mapping[str, Any]


class Strategy:
    """A value of the option `scheduling_strategy`."""

    def _place(self, resources: Mapping[str, float], is_actor: bool) -> tuple[dict[str, Any], list[Held]]:
        """The options for one task or actor, and the objects that these name."""
        raise NotImplementedError

    def _of_children(self) -> "Strategy | None":
        """The default for the work that a task or an actor with this strategy starts."""
        return None


inherited: Strategy | None = None
"""The default that the task or actor of this worker gives to its work."""


def strategy_of(given: Given) -> Strategy | None:
    chosen = given.get("scheduling_strategy", inherited)
    return chosen if isinstance(chosen, Strategy) else None


def of_children(given: Given) -> Strategy | None:
    strategy = strategy_of(given)
    return strategy._of_children() if strategy else None


def _is_amount(value: Any) -> bool:
    return isinstance(value, numbers.Real) and 0 <= float(value) < math.inf


def _whole(least: int) -> tuple[Callable[[Any], bool], str]:
    return lambda value: type(value) is int and least <= value <= _UNLIMITED, f"a whole number from {least} on"


def _is_mapping(value: Any, fits: Callable[[Any], bool]) -> bool:
    return isinstance(value, Mapping) and all(isinstance(key, str) and fits(item) for key, item in value.items())


def _are_exceptions(value: Any) -> bool:
    return isinstance(value, list | tuple) and all(
        isinstance(one, type) and issubclass(one, Exception) for one in value
    )


_AMOUNT = _is_amount, "a number from 0 on"
_TEXT = (lambda value: isinstance(value, str) and bool(value.strip())), "a text that is not blank"
_FLAG = (lambda value: isinstance(value, bool)), "True or False"
_RULES: dict[str, tuple[Callable[[Any], bool], str]] = {
    "num_cpus": _AMOUNT,
    "num_gpus": _AMOUNT,
    "memory": _AMOUNT,
    "object_store_memory": _AMOUNT,
    "resources": (
        lambda value: _is_mapping(value, _is_amount) and not value.keys() & {"CPU", "GPU", *_RESOURCES.values()},
        "a dict of amounts, without CPU, GPU and memory",
    ),
    "name": _TEXT,
    "namespace": _TEXT,
    "working_dir": _TEXT,
    "runtime_env": (lambda value: isinstance(value, Mapping), "a dict"),
    "env_vars": (lambda value: _is_mapping(value, lambda item: isinstance(item, str)), "a dict of texts"),
    "scheduling_strategy": (
        lambda value: isinstance(value, Strategy) or value in ("DEFAULT", "SPREAD"),
        '"DEFAULT", "SPREAD" or an object of mobula.util.scheduling_strategies',
    ),
    "num_returns": (
        lambda value: value in ("streaming", "dynamic") or (type(value) is int and 0 <= value <= _MAX_RESULTS),
        f'a whole number from 0 to {_MAX_RESULTS:,}, "streaming" or "dynamic"',
    ),
    "retry_exceptions": (
        lambda value: isinstance(value, bool) or _are_exceptions(value),
        "True, False or a list of exception classes",
    ),
    "max_retries": _whole(-1),
    "max_calls": _whole(0),
    "max_restarts": _whole(-1),
    "max_task_retries": _whole(-1),
    "max_concurrency": _whole(1),
    "snapshot_every": _AMOUNT,
    "sleep_after": _AMOUNT,
    "where": _TEXT,
    "lifetime": (lambda value: value in ("detached", "non_detached"), '"detached" or "non_detached"'),
    "get_if_exists": _FLAG,
    "enable_task_events": _FLAG,
}

_PLACED = (*_RESOURCES, "resources", "name", "runtime_env", "scheduling_strategy")
_OF_CALL = ("num_returns", "retry_exceptions")
OF_METHOD = (*_OF_CALL, "enable_task_events")
OF_TASK = (*_PLACED, *_OF_CALL, "max_retries", "max_calls")
OF_MAP = (*_PLACED, "retry_exceptions", "max_retries")
_OF_NAMED = ("namespace", "lifetime", "get_if_exists")
OF_ACTOR = (*_PLACED, *_OF_NAMED, "max_restarts", "max_task_retries", "max_concurrency", "snapshot_every")
OF_KEYS = ("sleep_after", "where", "runtime_env")


def checked(given: Given, known: Iterable[str], owner: str, of_env: Iterable[str] = ("env_vars",)) -> dict[str, Any]:
    """A copy of the options. None means the default, also for an option that Mobula lacks."""
    options = {name: value for name, value in given.items() if value is not None}
    for name, value in options.items():
        if name not in known:
            raise ValueError(f"Mobula does not have the option {name} for {owner}. It has: {', '.join(sorted(known))}")
        fits, wanted = _RULES[name]
        if not fits(value):
            raise ValueError(f"{name} is {value!r}, but must be {wanted}")
        if isinstance(value, Mapping):
            options[name] = checked(value, of_env, "runtime_env") if name == "runtime_env" else dict(value)
    return options


def changed(options: Given, changes: Given, known: Iterable[str], owner: str) -> dict[str, Any]:
    return {name: value for name, value in options.items() if name not in changes} | checked(changes, known, owner)


def resources(given: Given) -> dict[str, float]:
    named = {own: given[name] for name, own in _RESOURCES.items() if name in given} | given.get("resources", {})
    return {name: float(amount) for name, amount in named.items()}


def variables(given: Given) -> dict[str, str]:
    return dict(given.get("runtime_env", {}).get("env_vars", {}))


def results(given: Given, is_generator: bool) -> int:
    count = given.get("num_returns", "streaming" if is_generator else 1)
    if count == "dynamic":
        raise ValueError('num_returns="dynamic" is only for functions. Use "streaming" for a method')
    return STREAM if count == "streaming" else int(count)


def retries(count: int) -> int:
    return _UNLIMITED if count < 0 else count


def retried(option: Any) -> tuple[type[Exception], ...]:
    """The classes that a value of `retry_exceptions` stands for."""
    return (Exception,) if option is True else tuple(option or ())


def nanos(name: str, seconds: Any) -> int:
    if not _is_amount(seconds) or seconds > _MAX_SECONDS:
        raise ValueError(f"{name} is {seconds!r}, but must be a number of seconds from 0 to {_MAX_SECONDS:,}")
    return int(seconds * 1e9)


def text(subject: str, value: Any) -> str:
    """Checks a name that is stored. A message would escape half of a surrogate pair, and so make two names equal."""
    if not isinstance(value, str):
        raise TypeError(f"{subject} is {value!r}, but must be a str")
    return value.encode().decode()


def send(connection: Connection, own: Given, *named: Held) -> Held:
    return connection.make("options", data(own), *named)


def send_placed(connection: Connection, given: Given, own: Given, *, is_actor: bool) -> Held:
    needed = ({} if is_actor else {"cpu": 1.0}) | resources(given)
    strategy = strategy_of(given)
    place, named = strategy._place(needed, is_actor) if strategy else ({}, [])
    spreads = given.get("scheduling_strategy") == "SPREAD"
    common = {"resources": needed, "variables": variables(given), "spreads": spreads}
    return send(connection, {**own, **common, **place, **({"name": given["name"]} if "name" in given else {})}, *named)
