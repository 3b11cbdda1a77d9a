"""The reference of the control API, from the parts of its OpenAPI document."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml

from manual.markdown import code, prose, table
from manual.sources import GeneratedPage

Json = dict[str, Any]

_PARTS = "console/control-api/src/main/resources/io/mobula/controlapi/openapi"
_SCHEMAS_PAGE = "http-schemas.md"
_METHODS = ("get", "post", "put", "patch", "delete")
_RULES = ("format", "default", "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern")


def pages(root: Path) -> list[GeneratedPage]:
    files = sorted((root / _PARTS).glob("*.yaml"))
    api = HttpApi([yaml.safe_load(file.read_text(encoding="utf-8")) for file in files])
    return [
        GeneratedPage("HTTP operations", "http-operations.md", api.operations()),
        GeneratedPage("HTTP schemas", _SCHEMAS_PAGE, api.schemas()),
    ]


class HttpApi:
    def __init__(self, parts: list[Json]) -> None:
        self._tags = {tag["name"]: tag.get("description", "") for part in parts for tag in part.get("tags", [])}
        self._paths = {path: item for part in parts for path, item in part.get("paths", {}).items()}
        self._components: dict[str, Json] = {}
        for part in parts:
            for kind, named in part.get("components", {}).items():
                self._components.setdefault(kind, {}).update(named)

    def operations(self) -> str:
        by_tag: dict[str, list[str]] = {}
        for path, item in self._paths.items():
            for method in filter(item.__contains__, _METHODS):
                by_tag.setdefault(item[method]["tags"][0], []).append(self._operation(method, path, item))
        text = (
            "# HTTP operations\n\nThe page about the [control API](control-api.md) has the rules for all operations: "
            "tokens, errors and paging. The parameter `project` selects a [project](projects.md).\n\n"
        )
        for tag, operations in sorted(by_tag.items()):
            text += f"## {tag.capitalize()}\n\n{prose(self._tags.get(tag, ''))}\n\n{''.join(operations)}"
        return text

    def schemas(self) -> str:
        text = "# HTTP schemas\n\nThese are the JSON bodies of the [operations](http-operations.md).\n\n"
        for name, schema in sorted(self._components["schemas"].items()):
            kind = "" if _type(schema) == "object" else f"Type: {_type(schema)}."
            text += f"## {name}\n\n{_description(schema)} {kind}\n\n{table('field', _fields(schema))}"
        return text

    def _operation(self, method: str, path: str, item: Json) -> str:
        operation = item[method]
        scope = {"cluster": " in the whole cluster", "any": " in any project"}.get(operation.get("x-scope"), "")
        text = f"### `{method.upper()} {path}`\n\n{prose(operation['summary'])}. {_description(operation)}\n\n"
        text += f"Least role: `{operation['x-role']}`{scope}.\n\n"
        rows = []
        for parameter in map(self._resolve, item.get("parameters", []) + operation.get("parameters", [])):
            label = f"`{parameter['name']}` in the {parameter['in']}" + _required(parameter.get("required", False))
            rows.append((label, _type(parameter["schema"]), _description(parameter)))
        if "requestBody" in operation:
            body = self._resolve(operation["requestBody"])
            rows.append(("body" + _required(body.get("required", False)), _content(body), _description(body)))
        for status, answer in operation["responses"].items():
            rows.append((f"answer {status}", _content(self._resolve(answer)), _description(self._resolve(answer))))
        return text + table("part", rows)

    def _resolve(self, holder: Json) -> Json:
        if "$ref" not in holder:
            return holder
        *_, kind, name = holder["$ref"].split("/")
        found: Json = self._components[kind][name]
        return found


def _fields(schema: Json, prefix: str = "") -> Iterable[tuple[str, str, str]]:
    """The fields of an object without a name follow their parent, as in `parent.field` and `parents[].field`."""
    for name, field in schema.get("properties", {}).items():
        yield f"`{prefix}{name}`" + _required(name in schema.get("required", [])), _type(field), _description(field)
        yield from _fields(field, f"{prefix}{name}.")
    if "items" in schema:
        yield from _fields(schema["items"], prefix.removesuffix(".") + "[].")
    for part in schema.get("allOf", []):
        yield from _fields(part, prefix)


def _type(schema: Json) -> str:
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        return f"[{name}]({_SCHEMAS_PAGE}#{name.lower()})"
    for key, word in (("oneOf", " or "), ("anyOf", " or "), ("allOf", " and ")):
        if key in schema:
            return word.join(map(_type, schema[key]))
    kind = schema.get("type", "any JSON")
    if "enum" in schema:
        kind = " or ".join(map(code, schema["enum"]))
    elif "items" in schema:
        kind = f"list of {_type(schema['items'])}"
    elif isinstance(schema.get("additionalProperties"), dict):
        kind = f"map of {_type(schema['additionalProperties'])}"
    elif isinstance(kind, list):
        kind = " or ".join(kind)
    return ", ".join([kind, *(f"{rule} {code(schema[rule])}" for rule in _RULES if rule in schema)])


def _content(holder: Json) -> str:
    return "; ".join(
        _type(content.get("schema", {})) + ("" if media == "application/json" else f" as `{media}`")
        for media, content in holder.get("content", {}).items()
    )


def _required(required: bool) -> str:
    return ", required" if required else ""


def _description(holder: Json) -> str:
    return prose(holder.get("description", ""))
