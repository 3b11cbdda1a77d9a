"""Checks the options of steps, and gives them the names that `StepOptions` reads in Java."""

import os
from collections.abc import Callable, Collection, Mapping
from datetime import timedelta
from typing import Any

from mobula._settings.variables import check_named

Seconds = float | timedelta
Options = Mapping[str, Any]

_IN_JAVA = {
    "retry": "retries",
    "retry_delay": "retryDelayMillis",
    "timeout": "timeoutMillis",
    "at_most_once": "atMostOnce",
    "memory_bytes": "memoryBytes",
    "cache": "cacheMillis",
    "cache_keys": "cacheKeys",
    "cache_files": "cacheFiles",
    "return_exceptions": "returnExceptions",
} | {name: name for name in ("cpus", "gpus", "resources", "where", "env", "secrets", "concurrency")}

OF_MAP_ONLY = ("concurrency", "return_exceptions")
OF_ENTRY = ("retry", "retry_delay", "timeout", "cache", "cache_keys", "cache_files")
"""The options of a sweep, a training run or a deployment as a whole."""


def millis(time: Seconds | None) -> int | None:
    if time is None:
        return None
    if isinstance(time, str):
        raise TypeError(f"The time {time!r:.100} is a text. Give seconds or a timedelta, such as timedelta(hours=2)")
    return -(-(time if isinstance(time, timedelta) else timedelta(seconds=time)) // timedelta(milliseconds=1))


def checked(given: Options) -> dict[str, Any]:
    """The options that are not None, in the types that Java takes."""
    present = {name: value for name, value in given.items() if value is not None}
    return present | {name: convert(present[name]) for name, convert in _CONVERTERS.items() if name in present}


def _cache_age(age: Seconds) -> int | None:
    if isinstance(age, bool):
        raise TypeError(f"cache is {age}, but must be the time for which a result is reused, as in timedelta(days=7)")
    return millis(age)


def _cache_keys(keys: object) -> list[str]:
    if not isinstance(keys, list | tuple) or not all(isinstance(key, str) for key in keys):
        raise TypeError(f"cache_keys is {keys!r:.100}, but must be a list of texts")
    return list(keys)


def _cache_files(paths: object) -> list[str]:
    if not isinstance(paths, list | tuple) or not all(map(os.path.isabs, paths)):
        raise ValueError(
            f"cache_files is {paths!r:.100}, but must be a list of absolute paths. The project's own files always count"
        )
    return list(map(os.fspath, paths))


_CONVERTERS: dict[str, Callable[[Any], object]] = {
    "retry_delay": millis,
    "timeout": millis,
    "cache": _cache_age,
    "cache_keys": _cache_keys,
    "cache_files": _cache_files,
}


def merged(earlier: Options, later: Options) -> dict[str, Any]:
    """Variables and secrets add up. Any other option replaces the earlier one."""
    env, secrets = ({**earlier.get(name, {}), **later.get(name, {})} for name in ("env", "secrets"))
    check_named(env, secrets)
    return {**earlier, **later} | ({"env": env} if env else {}) | ({"secrets": secrets} if secrets else {})


def variables(options: Options) -> list[object]:
    """Empty without variables and secrets."""
    return [(name, sorted(options[name].items())) for name in ("env", "secrets") if options.get(name)]


def refuse(options: Options, names: Collection[str], step: str, why: str) -> None:
    for name in options:
        if name in names:
            raise ValueError(f"The {step} has the option {name}, {why}")


def for_java(options: Options, step: str) -> dict[str, Any]:
    if "cache" not in options:
        refuse(options, ("cache_keys", "cache_files"), step, "which needs the option cache")
    return {in_java: options.get(name) for name, in_java in _IN_JAVA.items()}
