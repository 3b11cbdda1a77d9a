"""A route honours its annotations as FastAPI does, or it is refused."""

import dataclasses
import json
from collections.abc import Iterator
from typing import Annotated, Generic, TypedDict, TypeVar

import numpy as np
import pytest
from pydantic import BaseModel, Field
from pydantic.fields import FieldInfo

from mobula import BadInput, WebResponse
from mobula._worker.answers import AnswerWriter
from mobula._worker.bindings import Binding

# These stand for the markers of FastAPI, which the tests do not have.
Depends = type("Depends", (), {"__module__": "fastapi.params"})
Header = type("Header", (FieldInfo,), {"__module__": "fastapi.params"})
Query = type("Query", (FieldInfo,), {"__module__": "fastapi.params"})

T = TypeVar("T")


class Public(BaseModel):
    name: str


class Stored(Public):
    password: str


@dataclasses.dataclass
class Plain:
    name: str


@dataclasses.dataclass
class PlainStored(Plain):
    password: str


class Keys(TypedDict):
    name: str


@dataclasses.dataclass
class Page(Generic[T]):
    first: T
    rest: "list[Page[T]]" = dataclasses.field(default_factory=list)


@dataclasses.dataclass
class Counted:
    count: Annotated[int, Field(gt=0)]


@dataclasses.dataclass
class Defaulted:
    count: int = Field(1, gt=0)


@dataclasses.dataclass
class Guarded:
    user: str = Depends()


def method(parameters):
    names = dict(globals())
    exec(f"def method({parameters}): pass", names)
    return names["method"]


def answer(wanted, result, style="SINGLE"):
    def find() -> wanted:
        pass

    written = AnswerWriter("find", find, style).write(result)
    return json.loads(written["body" if "status" in written else "json"])


def queried(parameters, **query):
    return Binding("find", method(parameters), "QUERY", []).arguments({"path": {}, "query": query})


def posted(parameters, body, *, batched=False):
    binding = Binding("put", method(parameters), "BODY", [], batched=batched)
    arguments = binding.arguments({"path": {}, "body": [{"type": "", "data": json.dumps(body).encode()}]})
    return binding.batch([arguments]) if batched else arguments


@pytest.mark.parametrize(
    ("wanted", "result"),
    [
        (Public, Stored(name="a", password="b")),
        (Public, PlainStored("a", "b")),
        (Plain, PlainStored("a", "b")),
        *((kind, {"name": "a", "password": "b"}) for kind in (Public, Plain, Keys)),
    ],
)
def test_an_answer_has_only_the_fields_of_its_annotation(wanted, result):
    public = {"name": "a"}
    assert answer(wanted, result) == public
    assert answer(wanted | WebResponse, result) == public
    assert answer(Annotated[wanted, "a note"], result) == public
    assert answer(list[wanted | None], [result, None]) == [public, None]
    assert answer(dict[str, tuple[int, wanted]], {"k": (1, result)}) == {"k": [1, public]}
    assert answer(Page[wanted], {"first": result, "rest": [{"first": result}]}) == {
        "first": public,
        "rest": [{"first": public, "rest": []}],
    }
    assert answer(Iterator[wanted], result, "STREAM") == public
    assert answer(wanted, WebResponse(404, {"error": "none"})) == {"error": "none"}
    for misfit in None, {"password": "secret"}:
        with pytest.raises(TypeError, match="The result of find does not fit") as refused:
            answer(wanted, misfit)
        assert "secret" not in str(refused.value)


def test_a_union_takes_the_class_of_the_result_and_other_annotations_take_arrays():
    assert answer(Plain | PlainStored, PlainStored("a", "b")) == {"name": "a", "password": "b"}
    assert answer(float | Plain, 1) == 1
    assert answer(list[float], np.ones(1)) == [1]
    assert answer(Page[np.ndarray], Page(np.ones(1))) == {"first": [1], "rest": []}


@pytest.mark.parametrize("wanted", ["Unknown", tuple[Public, np.ndarray], Annotated[str, Depends()]])
def test_a_return_annotation_that_cannot_be_honoured_is_refused(wanted):
    with pytest.raises(TypeError, match="The result of find"):
        answer(wanted, None)


@pytest.mark.parametrize(
    "parameter",
    [
        "x: Annotated[int, Field(le=100)] = 5",
        "x: 'Annotated[int | None, Field(le=100)]' = 5",
        "x: int = Field(5, le=100)",
        "x=Field(default_factory=lambda: 5, le=100)",
        "x: int = Query(default=5, le=100)",
    ],
)
def test_pydantic_checks_a_parameter_and_gives_its_default(parameter):
    assert queried(parameter, x="7") == {"x": 7}
    assert queried(parameter) in ({}, {"x": 5})
    assert queried(parameter) or method(parameter).__defaults__ == (5,)
    with pytest.raises(BadInput, match=r'"x" does not fit: .* 100'):
        queried(parameter, x="500")


def test_lists_and_further_parameters_are_checked_too():
    assert queried("**others: int", a="1") == {"a": 1}
    for parameter in "x: Annotated[list[int], Field(min_length=1)]", "x: int = Field(gt=0)":
        with pytest.raises(BadInput, match='"x"'):
            queried(parameter)


@pytest.mark.parametrize(
    ("parameter", "good", "value", "bad"),
    [
        ("body: Annotated[list[int], Field(max_length=2)]", [1, 2], [1, 2], [1, 2, 3]),
        ("body: list[int] = Field(max_length=2)", [1, 2], [1, 2], [1, 2, 3]),
        ("body: Annotated[int, Field(gt=0)]", 1, 1, -1),
        ("body: Annotated[bytes, Field(max_length=2)]", 12, b"12", 123),
        ("body: Counted", {"count": 1}, Counted(1), {"count": -1}),
        ("body: Defaulted", {}, Defaulted(1), {"count": -1}),
    ],
)
def test_pydantic_checks_a_body(parameter, good, value, bad):
    assert posted(parameter, good) == {"body": value}
    with pytest.raises(BadInput, match="does not fit"):
        posted(parameter, bad)


def test_pydantic_checks_each_body_of_a_batch():
    parameters = "bodies: list[Annotated[int, Field(gt=0)]], top: int = Field(3)"
    assert posted(parameters, 1, batched=True) == {"bodies": [1], "top": 3}
    with pytest.raises(BadInput, match="greater than 0"):
        posted(parameters, -1, batched=True)
    with pytest.raises(TypeError, match="a marker for a whole batch"):
        posted("bodies: Annotated[list[int], Field(max_length=2)]", 1, batched=True)


@pytest.mark.parametrize("source", ["QUERY", "BODY"])
@pytest.mark.parametrize(
    "parameter",
    [
        "user: Annotated[str, Depends()]",
        "user: str = Depends()",
        "user=Depends()",
        "user: Annotated[str, Header()] = 'nobody'",
        "user: list[Annotated[str, object()]]",
        "user: str = Field(alias='User')",
        "user: Guarded",
    ],
)
def test_a_marker_that_would_have_no_effect_is_refused(parameter, source):
    with pytest.raises(TypeError, match=r"parameter user of find .* deploy a FastAPI application"):
        Binding("find", method(parameter), source, [])
