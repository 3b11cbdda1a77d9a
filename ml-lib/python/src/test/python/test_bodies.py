"""Bodies that are annotated with a type."""

import dataclasses
import datetime
import enum
import json
import re
from typing import Any, Literal, TypedDict

import pydantic
import pytest

from mobula import BadInput
from mobula._worker.bindings import Binding, route_schema
from mobula._worker.routes import write_result


class Size(enum.Enum):
    SMALL = "s"


@dataclasses.dataclass
class Order:
    count: int
    parts: "list[Order]" = dataclasses.field(default_factory=list)
    prices: dict[str, float] | None = None
    size: Size = Size.SMALL
    day: datetime.date | None = None
    level: Literal[1, 2] = 1

    def __post_init__(self):
        if self.count < 0:
            raise ValueError("count is negative")


def bound(wanted, text):
    def put(body: wanted):
        pass

    return Binding("put", put, "BODY", [])._converter.convert(json.loads(text))


def test_an_answer_can_be_sent_back_as_a_body():
    order = Order(1, [Order(2)], {"a": 1.5}, day=datetime.date(2020, 1, 2))
    assert bound(list[Order], write_result([order])["json"].decode()) == [order]
    assert bound(Order, '{"count": 1}') == Order(1)
    assert bound(Order | None, "null") is None


@pytest.mark.parametrize(("end", "micros"), [("Z", 0), (".000Z", 0), (".5+00:00", 500000), (".123456789Z", 123456)])
def test_the_times_of_other_languages_are_read(end, micros):
    event = dataclasses.make_dataclass("Event", [("at", datetime.datetime), ("time", datetime.time)])
    at = datetime.datetime(2026, 3, 1, 10, 0, 0, micros, datetime.timezone.utc)
    body = {"at": f"2026-03-01T10:00:00{end}", "time": f"10:00:00{end}"}
    assert bound(event, json.dumps(body)) == event(at, at.timetz())


class Point(TypedDict):
    at: tuple[float, float]
    near: "list[Point]"


@pytest.mark.parametrize(
    ("wanted", "good", "value", "bad"),
    [
        (list[int], "[1]", [1], '["a"]'),
        (list[float], "[1, 2.5]", [1.0, 2.5], "[1e999]"),
        (dict, '{"a": []}', {"a": []}, "[]"),
        (tuple[str, ...], '["a"]', ("a",), "[1]"),
        (Point, '{"at": [1, 2], "near": []}', {"at": (1.0, 2.0), "near": []}, '{"at": [1], "near": []}'),
    ],
)
def test_every_annotation_is_checked(wanted, good, value, bad):
    assert repr(bound(wanted, good)) == repr(value)
    assert bound(Any, bad) == json.loads(bad)
    with pytest.raises(BadInput):
        bound(wanted, bad)


@pytest.mark.parametrize("wanted", [set[int], dict[str, bytes], "Unknown"])
def test_an_annotation_that_json_cannot_fill_is_refused(wanted):
    with pytest.raises(TypeError, match="A JSON body cannot fill"):
        bound(wanted, "[]")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("null", "The body does not fit: it must be an object"),
        ('{"count": true}', 'Field "count" does not fit: it must be a whole number'),
        ('{"count": -1}', "The body does not fit: count is negative"),
        ('{"cuont": 1}', 'Field "cuont" is unknown'),
        ('{"count": 1, "parts": [{}]}', 'Field "parts[0].count" is missing'),
        ('{"count": 1, "prices": {"a": 1e999}}', 'Field "prices.a" does not fit: it is too large'),
        ('{"count": 1, "size": "m"}', "one of ['s']"),
        ('{"count": 1, "level": true}', "one of [1, 2]"),
        ('{"count": 1, "day": 3}', "a date in ISO 8601"),
    ],
)
def test_a_bad_body_is_refused(text, message):
    with pytest.raises(BadInput, match=re.escape(message)):
        bound(Order, text)


@pytest.mark.parametrize("field", [complex, dict[int, str], "Unknown"])
def test_a_class_that_json_cannot_fill_is_refused(field):
    with pytest.raises(TypeError, match=r"A JSON body cannot fill|cannot read the fields of Odd"):
        bound(dataclasses.make_dataclass("Odd", [("it", field)]), "{}")


def test_a_pydantic_model_is_read_written_and_described():
    class Tree(pydantic.BaseModel, strict=True):
        day: datetime.date = pydantic.Field(alias="Day")
        children: "list[Tree]" = pydantic.Field(default_factory=list)

    tree = bound(Tree, '{"Day": "2020-01-02"}')
    assert tree.day == datetime.date(2020, 1, 2)
    assert write_result(tree)["json"] == b'{"Day":"2020-01-02","children":[]}'
    with pytest.raises(BadInput, match=re.escape('Field "[0].Day" does not fit')):
        bound(list[Tree], "[{}]")
    schema = route_schema(bound, "SINGLE", None, Tree)["body"]["application/json"]
    assert schema["required"] == ["Day"]
    assert "$" not in json.dumps(schema)
