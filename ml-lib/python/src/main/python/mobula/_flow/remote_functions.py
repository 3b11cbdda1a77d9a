"""Lets a function with `mobula.remote` be the function of a step."""

import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from mobula._flow.step_code import StepCode, step_code
from mobula._snapshot.code_hash import code_hash


def unwrapped(function: Any) -> tuple[Any, Mapping[str, Any]]:
    """The plain function, and the options that `remote` has given it."""
    remote = sys.modules.get("mobula._remote.functions")  # its import needs cloudpickle, which a node may lack
    if remote and isinstance(function, remote.RemoteFunction):
        return function._code.target, function._given
    return function, {}


def code_of(plain: Any, roots: tuple[Path, ...]) -> StepCode:
    """A function also travels by its name if that name stands for its remote function."""
    module, name = getattr(plain, "__module__", ""), getattr(plain, "__qualname__", "")
    named = getattr(sys.modules.get(module), name, None)
    if named is plain or unwrapped(named)[0] is not plain:
        return step_code(plain, roots)
    target = f"{module}:{name}"
    return StepCode(target, code_hash(target, roots), None, "", [target])


def step_options(given: Mapping[str, Any], function: str) -> dict[str, Any]:
    """The options of a step for those of `mobula.remote`."""
    if not given:
        return {}
    from mobula._remote import options as remote

    own: dict[str, Any] = {"retry": 0} if given.get("retry_exceptions") is False else {}
    for name, value in given.items():
        match name, value:
            case "num_cpus" | "num_gpus" | "resources", _:
                own[name.removeprefix("num_")] = value
            case "memory", _:
                own["memory_bytes"] = int(value)
            case "runtime_env", _:
                own["env"] = remote.variables(given)
            case "max_retries", _:
                own = {"retry": remote.retries(value), "at_most_once": value == 0} | own
            case ("retry_exceptions", bool()) | ("num_returns", 1) | ("scheduling_strategy", "DEFAULT"):
                pass
            case _:
                raise ValueError(
                    f"{function} has {name}={value!r}, which a step cannot have. Pass {function}.options({name}=None)"
                )
    return own
