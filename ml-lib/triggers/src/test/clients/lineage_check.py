"""Reads lineage events into the classes that the OpenLineage project generates from its schemas.

Fails for an unknown or missing field, a value of another type, and a version of a schema that those classes lack.
Arguments: the command that runs Reported.java. Writes into the current folder.
"""

import enum
import importlib
import json
import pkgutil
import subprocess
import sys
import types
import typing
from pathlib import Path
from typing import Any

import attr
from openlineage.client import generated

FOLDER = Path("lineage").absolute()
FACETS = 10  # the constants of Facets.java
seen: set[str] = set()


def modules_by_schema() -> dict[str, types.ModuleType]:
    modules = {}
    for found in pkgutil.iter_modules(generated.__path__):
        module = importlib.import_module(f"{generated.__name__}.{found.name}")
        for kind in vars(module).values():
            if hasattr(kind, "_get_schema") and kind.__module__ == module.__name__:
                modules[kind._get_schema().partition("#")[0]] = module
    return modules


MODULES = modules_by_schema()


def named_by(address: str) -> Any:
    seen.add(address)
    schema, _, name = address.partition("#/$defs/")
    return getattr(MODULES[schema], name)


def read(kind: Any, value: Any) -> Any:
    origin, parts = typing.get_origin(kind), typing.get_args(kind)
    if origin in (typing.Union, types.UnionType):
        problems = []
        for part in parts:
            try:
                return read(part, value)
            except (TypeError, ValueError) as problem:
                problems.append(str(problem))
        raise TypeError("; ".join(problems))
    if origin is list:
        return [read(parts[0], item) for item in read(list, value)]
    if origin is dict:
        return {key: read_entry(parts[1], item) for key, item in read(dict, value).items()}
    if attr.has(kind):
        return read_object(kind, read(dict, value))
    if isinstance(kind, enum.EnumMeta):
        return kind(value)
    if kind is Any or (value in parts if origin is typing.Literal else type(value) is kind):
        return value
    raise TypeError(f"{value!r} is no {kind}")


def read_entry(kind: Any, value: Any) -> Any:
    """A facet names its own class, which must fit its place."""
    if not hasattr(kind, "_get_schema"):
        return read(kind, value)
    facet = read(named_by(value["_schemaURL"]), value)
    if not isinstance(facet, kind):
        raise TypeError(f"{facet} is no {kind.__name__}")
    return facet


def read_object(kind: Any, value: dict[str, Any]) -> Any:
    fields, hints = attr.fields_dict(kind), typing.get_type_hints(kind)
    if unknown := value.keys() - fields.keys():
        raise TypeError(f"{kind.__name__} has no field {sorted(unknown)}")
    return kind(**{fields[key].alias: read(hints[key], item) for key, item in value.items() if fields[key].init})


subprocess.run([*sys.argv[1:], FOLDER], check=True)
lines = (FOLDER / "events.jsonl").read_text().splitlines()
events = [read(named_by(event["schemaURL"]), event) for event in map(json.loads, lines)]
assert {event.eventType.value for event in events} == {"START", "COMPLETE", "FAIL"}
assert len(seen) == 1 + FACETS, sorted(seen)
print(f"Read {len(events)} events.")
