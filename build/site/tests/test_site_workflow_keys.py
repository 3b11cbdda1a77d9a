"""The reference of the keys of workflow files."""

import re
from pathlib import Path

import pytest
import yaml

from manual.workflow_keys import Json, page

ROOT = Path(__file__).resolve().parents[3]
SCHEMA = ROOT / "ml-lib/workflow-files/src/main/resources/io/mobula/workflow/file/workflow.schema.yaml"
TEXT = {"type": "string"}


def keys(properties: Json, **rules: object) -> Json:
    return {"type": "object", "properties": properties, **rules}


@pytest.mark.parametrize(
    ("schema", "words"),
    [
        ({}, "any value"),
        ({"$ref": "#/definitions/time"}, "duration"),
        ({"enum": ["low", "high"]}, "`low`, `high`"),
        ({"type": "number", "minimum": 0, "maximum": 1}, "number from 0 to 1"),
        ({"type": ["integer", "string"], "pattern": r"^\$\{\{"}, "integer or expression"),
        ({"type": "string", "pattern": "a|b"}, "text that matches `a\\|b`"),
        ({"anyOf": [TEXT, {"type": "array", "items": TEXT}]}, "text; or a list of these"),
        ({"type": "object", "additionalProperties": {"oneOf": [TEXT, {"type": "array"}]}}, "map of (text or list)"),
    ],
)
def test_a_type_is_said_in_words(schema: Json, words: str) -> None:
    assert f"| `a` | {words} |" in page(keys({"a": schema})).text


def test_a_row_has_the_description_the_needed_keys_and_the_example() -> None:
    glob = TEXT | {"description": "Such as *.csv or <name>.*", "examples": [{"a": 1}]}
    text = page(keys({"glob": glob}, required=["glob"], dependencies={"glob": ["files"]})).text
    assert '| `glob`, required | text | Such as \\*.csv or &lt;name>.\\* Needs `files`. Example: `{"a": 1}` |' in text


def test_the_rules_between_keys_become_sentences() -> None:
    one_of = [{"required": ["a", "b"]}, {"required": ["c"], "not": {"required": ["d"]}}]
    all_of = [{"not": {"required": ["a", "d"]}}, {"anyOf": [{"required": ["b"]}, {"required": ["d"]}]}]
    text = page(keys({"a": TEXT}, oneOf=one_of, allOf=all_of)).text
    assert "one of these: `a` and `b`; `c` without `d`.\n\nDo not give both `a` and `d`.\n\nGive `b` or `d`." in text


def test_keys_that_stand_in_several_places_or_within_themselves_get_one_section_at_their_shortest_path() -> None:
    retry = keys({"times": TEXT})
    steps = {"type": "object", "additionalProperties": {"$ref": "#/definitions/step"}}
    step = keys({"retry": retry, "steps": steps, "wait-for": keys({"every": TEXT})})
    top = {"defaults": keys({"retry": retry}), "finally": steps, "retry": retry, "steps": steps}
    schema = keys(top, definitions={"step": step})
    text = page(schema).text
    assert [line for line in text.splitlines() if line.startswith("##")] == [
        "## The file",
        "## `defaults`",
        "## `retry`",
        "## `steps.NAME`",
        "### `steps.NAME.wait-for`",
    ]
    assert text.count("| `retry` | [keys](#retry) |") == 3
    assert text.count("| `steps` | map of ([keys](#stepsname)) |") == 2
    assert "| `wait-for` | [keys](#stepsnamewait-for) |" in text


def test_each_key_of_the_written_schema_has_a_description() -> None:
    text = page(yaml.safe_load(SCHEMA.read_text(encoding="utf-8"))).text
    assert "| `max-rounds` | integer from 1 | The loop fails" in text
    assert re.findall(r"(?m)^\| `.* \| (?:Needs .*)? \|$", text) == []
