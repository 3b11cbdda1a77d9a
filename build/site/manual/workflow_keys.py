"""The reference of the keys of workflow files, from the JSON schema that `mobula workflow schema` prints."""

import json
import re
from collections import deque
from collections.abc import Iterator
from typing import Any

from manual.markdown import code, prose, table
from manual.sources import GeneratedPage

Json = dict[str, Any]
KeyPath = tuple[str, ...]

_TITLE = "Keys of workflow files"
_INTRODUCTION = """
This page lists the keys that `mobula workflow schema` prints. [Workflows in YAML](workflow-files.md) explains them.
The step `s3` comes with an optional module, so [its keys](file-connectors.md#s3) are not here.

`NAME` stands for a name that you choose. Keys that can stand in several places, such as those of `retry`, appear once.

| type | is written as |
|---|---|
| condition | `true`, `false` or an expression |
| duration | `200ms`, `90s`, `1h30m`, `2d` |
| expression | `${{ input.count }}`; see [Expressions](workflow-files.md#expressions) |
| name | letters, digits, `-` and `_` |
| size | `512MiB`, `2GiB` |
"""
_ANY_NAME = "NAME"
_EXPRESSION = r"^\$\{\{"
# The definitions of the schema that a word describes better than their types and patterns do.
_DEFINITIONS = {
    "condition": "condition",
    "name": "name",
    "size": "size",
    "text": "text",
    "texts": "text or list of texts",
    "time": "duration",
}
_TYPES = {"string": "text", "array": "list", "object": "map"}


def page(schema: Json) -> GeneratedPage:
    return GeneratedPage(_TITLE, "workflow-keys.md", f"# {_TITLE}\n{_INTRODUCTION}\n{_Sections(schema).text()}")


class _Sections:
    """Each map with keys of its own gets one section. The shortest path to the map is its heading."""

    def __init__(self, schema: Json) -> None:
        self._definitions: Json = schema.get("definitions", {})
        self._paths: dict[str, KeyPath] = {}
        self._waiting: deque[tuple[KeyPath, Json]] = deque([((), schema)])

    def text(self) -> str:
        sections = {}
        while self._waiting:
            path, schema = self._waiting.popleft()
            sections[path] = self._section(path, schema)
        return "".join(sections[path] for path in sorted(sections))

    def _section(self, path: KeyPath, schema: Json) -> str:
        keys = dict(schema["properties"])
        if isinstance(schema.get("additionalProperties"), dict):
            keys[_ANY_NAME] = schema["additionalProperties"]
        rows = []
        for key in sorted(keys, key=lambda key: key != "steps"):  # Steps are named after `steps`, not after `finally`.
            value = keys[key]
            label = code(key) + (", required" if key in schema.get("required", []) else "")
            meaning = _meaning(value, schema.get("dependencies", {}).get(key))
            rows.append((label, self._type(value, (*path, key)), meaning))
        level = "###" if len(path) - path.count(_ANY_NAME) > 1 else "##"
        rules = "".join(f"{rule}\n\n" for rule in _rules(schema))
        return f"{level} {code('.'.join(path)) if path else 'The file'}\n\n{rules}{table('key', sorted(rows))}"

    def _type(self, schema: Json, path: KeyPath) -> str:
        if "$ref" in schema:
            name = schema["$ref"].rpartition("/")[2]
            return _DEFINITIONS.get(name) or self._type(self._definitions[name], path)
        if "enum" in schema:
            return ", ".join(map(code, schema["enum"]))
        if "type" in schema:
            kinds = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
            return " or ".join(self._kind(kind, schema, path) for kind in kinds)
        choices: list[Json] = schema.get("oneOf") or schema.get("anyOf") or []
        if len(choices) == 2 and choices[1].get("items") == choices[0]:
            return f"{self._type(choices[0], path)}; or a list of these"
        return " or ".join(self._type(choice, path) for choice in choices) or "any value"

    def _kind(self, kind: str, schema: Json, path: KeyPath) -> str:
        if kind == "object" and "properties" in schema:
            return self._link(schema, path)
        if kind == "object" and isinstance(schema.get("additionalProperties"), dict):
            return f"map of ({self._type(schema['additionalProperties'], (*path, _ANY_NAME))})"
        if kind == "array" and "items" in schema:
            return f"list of ({self._type(schema['items'], path)})"
        if kind == "string" and "pattern" in schema:
            return "expression" if schema["pattern"] == _EXPRESSION else f"text that matches {code(schema['pattern'])}"
        limits = [
            f" {word} {schema[rule]}" for rule, word in (("minimum", "from"), ("maximum", "to")) if rule in schema
        ]
        return _TYPES.get(kind, kind) + "".join(limits)

    def _link(self, schema: Json, path: KeyPath) -> str:
        identity = json.dumps({key: schema[key] for key in schema.keys() - {"description"}}, sort_keys=True)
        if identity not in self._paths:
            self._paths[identity] = path
            self._waiting.append((path, schema))
        return "[keys](#" + re.sub(r"[^\w-]", "", "".join(self._paths[identity]).lower()) + ")"


def _meaning(schema: Json, dependency: Json | list[str] | None) -> str:
    sentences = [prose(schema.get("description", "")).replace("*", "\\*")]
    if dependency:
        sentences.append(f"Needs {_keys({'required': dependency} if isinstance(dependency, list) else dependency)}.")
    sentences += [f"Example: `{json.dumps(example, ensure_ascii=False)}`" for example in schema.get("examples", [])]
    return " ".join(filter(None, sentences))


def _rules(schema: Json) -> Iterator[str]:
    if "oneOf" in schema:
        yield f"Give exactly one of these: {'; '.join(map(_keys, schema['oneOf']))}."
    if schema.get("minProperties") == schema.get("maxProperties") == 1:
        yield "Give exactly one of these keys."
    for rule in schema.get("allOf", []):
        yield f"Do not give both {_keys(rule['not'])}." if "not" in rule else f"Give {_keys(rule)}."


def _keys(rule: Json) -> str:
    """Names the keys that a map must have to satisfy the rule."""
    if "anyOf" in rule:
        return " or ".join(map(_keys, rule["anyOf"]))
    return " and ".join(map(code, rule["required"])) + (f" without {_keys(rule['not'])}" if "not" in rule else "")
