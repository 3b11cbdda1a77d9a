"""Writes the options of a sweep, a training run or a deployment in the form that Java reads from workflow files."""

import re
from collections.abc import Mapping
from typing import Any

from mobula._errors import DefinitionError
from mobula._flow import samplers
from mobula._values import choices, values
from mobula._values.plain import json_bytes, to_json

_MAX_BYTES, _MAX_VALUES = 1 << 20, 100_000
"""The limits of a YAML file."""

_OF_DEPLOYMENT = {"env": "environment", "secrets": "environment-secrets"}
_RESOURCES = {"cpus": "cpu", "gpus": "gpu", "memory": "memory"}
"""The options that a deployment's entry has below its key `resources`."""

_OF_OPTUNA = {
    "direction": 'maximize="accuracy" or minimize="loss"',
    "pruner": 'a scheduler, such as scheduler={"median-stopping": 3}',
    "n_trials": "trials",
    "n_jobs": "concurrency",
    "timeout": 'budget, such as budget="10m"',
}


def refuse_keywords_of_optuna(options: Mapping[str, object]) -> None:
    if remedies := [f"In place of {name}, use {_OF_OPTUNA[name]}" for name in options if name in _OF_OPTUNA]:
        raise TypeError(". ".join(["A sweep has other keywords than Optuna", *remedies]))


def json_file(value: object) -> bytes:
    """Has a line for each value, so that a mistake can be quoted."""
    return json_bytes(value, indent=1)


def options_file(file: Mapping[str, object], keys: Mapping[str, Any]) -> bytes:
    """Refuses a file that Java would not read, and names its longest option."""
    text = json_file(file)
    if len(text) <= _MAX_BYTES and text.count(b"\n") < _MAX_VALUES:
        return text
    space = keys.get("space")
    parts = {f"space[{name!r}]": domain for name, domain in space.items()} if isinstance(space, dict) else {}
    parts |= {key: value for key, value in keys.items() if not (parts and key == "space")}
    longest = max(parts, key=lambda name: len(json_bytes(parts[name])))
    message = f"{longest} is too long: a call can have 1 MiB of options, with fewer than 100,000 values"
    if longest.startswith("space["):
        message += ". Choose an index with a range, and pass the list in with_"
    raise DefinitionError("REQUEST_INVALID", message, [])


def deployment_file(name: str, target: str, options: Mapping[str, object]) -> dict[str, Any]:
    """The contents of a file with one deployment."""
    keys = {_OF_DEPLOYMENT.get(option, key_of(option)): to_json(value, option) for option, value in options.items()}
    for option, resource in _RESOURCES.items():
        if (amount := keys.pop(option, None)) is not None:
            if resource in (others := keys.get("resources") or {}):
                raise ValueError(f"{option} and resources both have an amount for {resource}. Remove one of them")
            keys["resources"] = {**others, resource: amount}
    if isinstance(listen := keys.pop("listen", None), Mapping):
        listen = {key_of(option): value for option, value in listen.items()}
    return {"deployments": {name: {"python": target, **keys}}} | ({} if listen is None else {"listen": listen})


def step_keys(options: Mapping[str, object]) -> tuple[dict[str, Any], Mapping[str, object], dict[str, str]]:
    """The keys of a step `sweep` or `train`, the arguments in `with_`, and the input from which it reads each."""
    keys: dict[str, Any] = {}
    names: dict[str, str] = {}
    arguments: Mapping[str, object] = {}
    for option, value in options.items():
        key = key_of(option)
        if key == "with" and isinstance(value, Mapping):
            names = {name: _input_name(name, index) for index, name in enumerate(value)}
            arguments = value
            keys[key] = {name: f"${{{{ input.{input} }}}}" for name, input in names.items()}
        elif key == "space" and isinstance(value, Mapping):
            keys[key] = _as_text({name: _domain(domain, f"space[{name!r}]") for name, domain in value.items()})
        elif key == "sampler" and not isinstance(value, Mapping):
            keys[key] = samplers.written(value)
        else:
            keys[key] = to_json(value, option, converts=True)
    return keys, arguments, names


def key_of(option: str) -> str:
    return option.removesuffix("_").replace("_", "-")


def check_argument_name(argument: object) -> None:
    if not isinstance(argument, str) or not argument.isidentifier():
        raise TypeError(f"with_ has the key {argument!r:.100}, which cannot be the name of an argument")


def _input_name(argument: str, index: int) -> str:
    check_argument_name(argument)
    return argument if re.fullmatch("[A-Za-z][A-Za-z0-9_]{0,79}", argument) else f"argument-{index}"


def _domain(domain: object, place: str) -> Any:
    if isinstance(domain, Mapping) and domain.keys() == {"choice"}:
        given = domain["choice"]
        if isinstance(given, list | tuple | range) or values.is_numpy(given, "ndarray"):
            return {"choice": [choices.written(one, f"{place}['choice'][{n}]") for n, one in enumerate(given)]}
    return to_json(domain, place, converts=isinstance(domain, Mapping))


def _as_text(value: Any) -> Any:
    """Keeps a workflow file from taking a part of a text for an expression."""
    if isinstance(value, dict):
        return {key: _as_text(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_as_text(item) for item in value]
    return value.replace("${{", "$${{") if isinstance(value, str) else value
