"""Requests as arguments and results as answers, as docs/serve-http.md describes them."""

import dataclasses
import enum
import functools
import http
import json
from typing import Optional
from urllib.parse import parse_qs

import numpy as np
import pandas as pd
import pytest

import mobula
from mobula import BadInput, Form, Media
from mobula._worker.bindings import Binding
from mobula._worker.json_bodies import MalformedJson, parse_json
from mobula._worker.routes import Query, read_body, write_result


@dataclasses.dataclass
class Score:
    label: str
    weights: object


def method(parameters):
    names = {"mobula": mobula, "Media": Media, "Form": Form, "Optional": Optional}
    exec(f"def method({parameters}): pass", names)
    return names["method"]


def arguments(parameters, query):
    given = {name: texts if len(texts) > 1 else texts[0] for name, texts in parse_qs(query, True).items()}
    return Query("find", method(parameters)).arguments(given)


@pytest.mark.parametrize(
    ("parameters", "batched", "kind"),
    [
        ("body", False, "JSON"),
        ("body: bytes, scale=1", False, "BYTES"),
        ("body: 'mobula.Media'", False, "MEDIA"),
        ("body: Form | None", False, "FORM"),
        ("body: Optional[Form]", False, "FORM"),
        ("body: 'Media', *others: 'OnlyForTypeCheckers'", False, "MEDIA"),
        ("bodies: 'list[Media]'", True, "MEDIA"),
        ("bodies: list", True, "JSON"),
    ],
)
def test_the_annotation_chooses_the_body(parameters, batched, kind):
    plain = method(parameters)
    decorated = functools.wraps(plain)(lambda *_: None)
    for one in (plain, decorated):
        assert Binding("predict", one, "BODY", [], batched=batched).parts()["body"] == kind


@pytest.mark.parametrize("parameters", ["", "bodies, top: int", "bodies, id=0", "bodies, whole: mobula.WebRequest"])
def test_the_method_of_a_batch_takes_one_argument(parameters):
    with pytest.raises(TypeError, match=r"predict\(.*\) must take one argument"):
        Binding("predict", method(parameters), "BODY", ["id"], batched=True)


@pytest.mark.parametrize(
    ("parameters", "query", "expected"),
    [
        ("a, b=1, c=0.5, d=False, e=None", "a=1&b=2&c=3&d=true&e=4", {"a": "1", "b": 2, "c": 3.0, "d": True, "e": "4"}),
        ("a: int, b: 'int | None' = None", f"a=-007&b={10**30}", {"a": -7, "b": 10**30}),
        ("a: list[float]", "a=1e-3&a=.5&a=-2.", {"a": [0.001, 0.5, -2.0]}),
        ("a: list[int], b: list, c: list[str]", "a=1&b=2", {"a": [1], "b": ["2"], "c": []}),
        ("a: list[int] | None = None, *rest, b: bool = True", "b=false", {"b": False}),
        ("a=[], b=[1], c=['x']", "a=one&b=2&b=3", {"a": ["one"], "b": [2, 3]}),
        ("a: int, **others", "a=1&b=&c=2&c=3", {"a": 1, "b": "", "c": ["2", "3"]}),
    ],
)
def test_the_parameters_of_a_query_take_the_types_of_the_method(parameters, query, expected):
    assert repr(arguments(parameters, query)) == repr(expected)


@pytest.mark.parametrize(
    ("parameters", "query", "message"),
    [
        ("a, b=1", "a=1&c=1", r'"c" is unknown: the route has \[a, b]'),
        ("**others", "self=1", '"self" is unknown'),
        ("a", "", '"a" is missing'),
        ("a", "a=1&a=2", '"a" is repeated'),
        *(("a: int", f"a={text}", "a whole number") for text in ("", "1.0", "1_0", "+1", "٣", "1%0A")),
        *(("a: float", f"a={text}", "a number") for text in ("nan", "inf", "1e999", "1,5", ".")),
        *(("a: list[bool]", f"a=true&a={text}", "true or false") for text in ("1", "no")),
    ],
)
def test_a_wrong_query_is_bad_input(parameters, query, message):
    with pytest.raises(BadInput, match=message):
        arguments(parameters, query)


@pytest.mark.parametrize("parameters", ["a: dict", "a: list[bytes]", "a: int | str", "a: 'Unknown'", "a, /"])
def test_a_parameter_that_no_query_can_fill_fails_the_deploy(parameters):
    with pytest.raises(TypeError, match="cannot fill the parameter a of find"):
        Query("find", method(parameters))


def test_a_form_gives_its_fields_by_name():
    heads = [["tag", None, "text/plain"], ["photo", "a.png", "image/png"], ["tag", None, ""], ["note", None, ""]]
    contents = [b"a", b"\x89PNG", b"b", "é".encode()]
    parts = [
        {"name": name, "fileName": file_name, "type": media_type, "data": data}
        for (name, file_name, media_type), data in zip(heads, contents, strict=True)
    ]
    form = read_body("FORM", parts)

    assert (form.text("note"), form.file("photo")) == ("é", Media("image/png", b"\x89PNG"))
    assert [part.content.data for part in form.all("tag")] == [b"a", b"b"]
    assert [part.file_name for part in form.all("photo")] == ["a.png"]
    for name, problem in {"tag": "repeated", "other": "missing", "photo": "not text in UTF-8"}.items():
        with pytest.raises(BadInput, match=f'"{name}" is {problem}'):
            form.text(name)


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        (None, None),
        ({"é": ("😀", "\ud800", 10**30)}, {"é": ["😀", "\ud800", 10**30]}),
        ([np.eye(2, dtype=np.float32), np.int8(3), np.True_], [[[1, 0], [0, 1]], 3, True]),
        (Score("a", [Score("b", np.ones(1))]), {"label": "a", "weights": [{"label": "b", "weights": [1]}]}),
    ],
)
def test_an_answer_is_json_in_utf_8(result, expected):
    assert json.loads(write_result(result)["json"].decode()) == expected


@pytest.mark.parametrize(
    ("result", "kind"),
    [
        (b"\0\xff", "application/octet-stream"),
        (bytearray(b"\0\xff"), "application/octet-stream"),
        (Media("image/png", np.uint8([0, 255])), "image/png"),
    ],
)
def test_bytes_are_sent_unchanged(result, kind):
    assert write_result(result) == {"mediaType": kind, "body": b"\0\xff"}


@pytest.mark.parametrize(
    ("result", "message"),
    [(np.array([np.nan]), "Out of range"), ({"a": {1}}, "of type set"), ([b"a"], "of type bytes")],
)
def test_an_answer_that_json_lacks_is_refused(result, message):
    with pytest.raises(TypeError, match=f"cannot be written as JSON: .*{message}"):
        write_result(result)


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        (np.datetime64(1, "ns"), b'"1970-01-01T00:00:00.000000001"'),
        (np.array([["2026-01-02", "NaT"]], "M8[D]"), b'[["2026-01-02",null]]'),
        (np.array([(1, 2)], [("at", "M8[s]"), ("n", "i8")]), b'[["1970-01-01T00:00:01",2]]'),
        (pd.Series(pd.to_datetime(["2026-01-02 03:04Z", None])), b'{"0":"2026-01-02T03:04:00+00:00","1":null}'),
    ],
)
def test_times_are_answered_as_texts(result, expected):
    assert write_result(result) == {"json": expected}


def test_a_duration_is_no_bare_number():
    with pytest.raises(TypeError, match="it contains a timedelta64"):
        write_result(np.array([1], "m8[ns]"))


def posted(parameters, query, body=b"[2]"):
    given = {"path": {"id": "1"}, "query": query} | ({"body": [{"type": "", "data": body}]} if body else {})
    return Binding("act", method(parameters), "BODY", ["id"]).arguments(given)


@pytest.mark.parametrize("force", ["force: bool", "force=False", "force: bool | None = None"])
def test_a_scalar_comes_from_the_query_or_is_the_only_body(force):
    assert posted(f"id: int, {force}", {"force": "true"}, b"") == {"id": 1, "force": True}
    assert posted(f"id: int, {force}", {}, b"true") == {"id": 1, "force": True}
    assert posted(f"{force}, note=None", {"force": "true"}) == {"force": True, "note": [2]}


def test_the_query_may_not_name_the_body():
    assert posted("force=None", {"other": "1"}) == {"force": [2]}
    with pytest.raises(BadInput, match='"force" is the body'):
        posted("force=None", {"force": "true"})


def test_a_series_keeps_its_labels():
    scores = pd.Series({"cat": 0.2, "dog": 0.8}).sort_values(ascending=False)
    assert write_result({"scores": scores})["json"] == b'{"scores":{"dog":0.8,"cat":0.2}}'
    assert write_result(pd.Series([5, 3]).sort_values())["json"] == b'{"1":3,"0":5}'
    assert write_result(pd.Series([1], pd.to_datetime(["2026-01-02"])))["json"] == b'{"2026-01-02T00:00:00":1}'
    for labels in (["a", "a"], pd.MultiIndex.from_tuples([(1, 2), (1, 3)])):
        with pytest.raises(TypeError, match="a Series whose labels repeat"):
            write_result(pd.Series([1, 2], labels))


def test_the_charset_of_an_answer_is_that_of_its_bytes():
    def sent(body, media_type):
        written = write_result(mobula.WebResponse(200, body, headers={"content-Type": media_type}))
        return written["headers"][0][1], written["body"]

    assert sent("é", "text/plain") == ("text/plain; charset=utf-8", b"\xc3\xa9")
    for kept in ('text/csv; charset="UTF-8"', "application/xml"):
        assert sent("a", kept) == (kept, b"a")
    latin = "text/plain; Charset=iso-8859-1"
    assert sent(b"\xe9", latin) == (latin, b"\xe9")
    for body in ("é", ["é"]):
        with pytest.raises(ValueError, match="names iso-8859-1"):
            sent(body, latin)


@pytest.mark.parametrize("key", [1, -1.5e-30, 1e30, True, False, None])
def test_two_keys_with_one_text_are_refused(key):
    text = json.dumps(key)
    assert json.loads(write_result([{key: 1}, {text: 2}])["json"]) == [{text: 1}, {text: 2}]
    with pytest.raises(TypeError, match="two keys of a dict"):
        write_result([Score("a", {key: 1, text: 2})])


def test_the_refusal_of_a_data_frame_names_a_conversion():
    with pytest.raises(TypeError, match=r"a DataFrame.* to_dict"):
        write_result(type("DataFrame", (), {"__module__": "pandas"})())


@pytest.mark.parametrize(
    "body",
    ["", "null", "[1] 2", "[NaN]", "-Infinity", '[{"a":1,"a":1}]', "[1E+999]", "9" * 400 + ".0", "[" * 100_000],
    ids=lambda body: body[:20],
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_json_that_java_refuses_is_malformed(body, encoding):
    with pytest.raises(MalformedJson):
        parse_json(body.encode(encoding))


def test_json_keeps_its_values():
    assert parse_json(b'{"e123": [1e308, 1e-999, null], "n": {"n": 1}}') == {"e123": [1e308, 0, None], "n": {"n": 1}}


def test_a_response_has_only_plain_values():
    kind = enum.Enum("Kind", {"CSV": "text/csv"}, type=str).CSV
    written = write_result(mobula.WebResponse(http.HTTPStatus.CREATED, b"", headers={"Content-Type": kind}))
    assert written == {"status": 201, "headers": [["Content-Type", "text/csv"]], "body": b""}
    assert (type(written["status"]), type(written["headers"][0][1])) == (int, str)
