"""The tables of docs/python.md, through a real connection."""

import array
import collections
import dataclasses
import datetime
import enum
import os
import sys
import threading
import types
from decimal import Decimal
from pathlib import PurePosixPath

import numpy as np
import pytest
from java_side import TAG, Blob, Failure, PythonValue, stored

from mobula._values import pickles, private_pages

HELD = []
Point = collections.namedtuple("Point", "x y")
Colour = enum.IntEnum("Colour", "RED")


@dataclasses.dataclass
class Fit:
    name: str
    parts: object


class Name(str):
    pass


def hold(*values):
    HELD.extend(values)


def release():
    return HELD.pop()


@pytest.fixture
def returned(java):
    def call(value, form):
        HELD[:] = [value]
        return java.call(f"{__name__}:release", form=form)

    return call


@pytest.fixture
def received(java):
    def call(argument):
        java.call(f"{__name__}:hold", argument)
        return HELD.pop()

    return call


@pytest.fixture
def store(tmp_path):
    """Puts bytes into a file like that of the object store, and returns their loan."""

    def lend(content):
        (tmp_path / "store").write_bytes(b"-" * 8256 + content + b"-" * 64)
        return [7, str(tmp_path / "store"), 8256, len(content)]

    return lend


@pytest.mark.parametrize("form", ["exact", "data"])
def test_plain_values_return_unchanged(java, form):
    values = [None, True, -(2**63), 10**40, 0.1, -0.0, 2.0, float("nan"), float("-inf"), "é😀\ud800", TAG, {"a": [{}]}]
    assert repr(java.call("copy:copy", values, form=form)) == repr(values)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (b"\0\xff", b"\0\xff"),
        (b"", b""),
        (memoryview(b"abcdef")[::2], b"ace"),
        ([b"a", {"b": b"c"}], [b"a", {"b": b"c"}]),
        ([np.float32(0.5), np.int8(3), np.bool_(True), np.str_("a")], [0.5, 3, True, "a"]),
        ((1, 2), PythonValue("tuple", (1, 2))),
        ({1: 2}, PythonValue("dict", {1: 2})),
        ({TAG: ["decimal", "1"]}, PythonValue("dict", {TAG: ["decimal", "1"]})),
        ([b"a", [{"b": (1,)}]], PythonValue("list", [b"a", [{"b": (1,)}]])),
        (Colour.RED, PythonValue(f"{__name__}.Colour", Colour.RED)),
        (np.datetime64(1, "ns"), PythonValue("numpy.datetime64", np.datetime64(1, "ns"))),
        (np.arange(6).reshape(2, 3).T, PythonValue("numpy.ndarray", np.array([[0, 3], [1, 4], [2, 5]]))),
        ({"model": {1}, "score": 0.9}, {"model": PythonValue("set", {1}), "score": 0.9}),
    ],
)
def test_an_object_is_plain_only_if_json_keeps_it(returned, value, expected):
    assert repr(returned(value, "exact")) == repr(expected)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ((1, ("a",)), [1, ["a"]]),
        ([{1}, frozenset("a"), range(2)], [[1], ["a"], [0, 1]]),
        (Point(1, 2), {"x": 1, "y": 2}),
        (Fit("a", Fit("b", None)), {"name": "a", "parts": {"name": "b", "parts": None}}),
        (types.MappingProxyType({"a": ()}), {"a": []}),
        ({3: "a", (1, 2): "b", np.int64(4): "c"}, {3: "a", (1, 2): "b", 4: "c"}),
        ({TAG: 1}, {TAG: 1}),
        (Colour.RED, "RED"),
        (Name("a"), "a"),
        ([datetime.date(2026, 1, 2), datetime.time(3, 4)], ["2026-01-02", "03:04:00"]),
        (datetime.datetime(2026, 1, 2, tzinfo=datetime.timezone.utc), "2026-01-02T00:00:00+00:00"),
        (PurePosixPath("a/b"), "a/b"),
        (array.array("i", [1, 2]), [1, 2]),
        (bytearray(b"a"), b"a"),
        (Decimal("1.50"), Decimal("1.50")),
        (Decimal("NaN"), PythonValue("decimal.Decimal", Decimal("NaN"))),
        (np.array([2**64 - 1], np.uint64), [2**64 - 1]),
        (np.array(["a", "bc"]), ["a", "bc"]),
        (np.array(1.5), 1.5),
        (np.zeros((2, 0)), [[], []]),
        (np.ma.array([1, 2], mask=[False, True]), [1, None]),
        (np.array([1], "M8[ns]"), PythonValue("numpy.ndarray", np.array([1], "M8[ns]"))),
        (np.ones(1, [("at", "M8[ns]")]), PythonValue("numpy.ndarray", np.ones(1, [("at", "M8[ns]")]))),
        (Fit("a", 1j), {"name": "a", "parts": PythonValue("complex", 1j)}),
        (Fit, PythonValue("type", Fit)),
    ],
)
def test_a_result_for_a_java_type_has_only_what_java_has(returned, value, expected):
    assert repr(returned(value, "data")) == repr(expected)


@pytest.mark.parametrize("code", ["f8", "f4", "f2", ">f8", "i8", "i4", "i2", "i1", "u1", "u2", "u4", ">u2"])
def test_an_array_keeps_its_extreme_values_and_its_order(returned, code):
    limits = (np.finfo if "f" in code else np.iinfo)(np.dtype(code).newbyteorder("="))
    value = np.array([[limits.min, 0, 1], [2, 3, limits.max]], code).T
    assert returned(value, "data").tolist() == value.tolist()


@pytest.mark.parametrize("form", ["exact", "data", "pickle"])
def test_a_value_that_contains_itself_stays_a_python_value(returned, form):
    circle = [b"a"]
    circle.append(circle)
    result = returned(circle, form)
    assert (result.type, result.value[0]) == ("list", b"a")
    assert result.value[1] is result.value


def test_none_is_a_python_value_only_if_java_asks_for_one(returned):
    assert [returned(None, form) for form in ("pickle", "data")] == [PythonValue("NoneType", None), None]


def test_a_dropped_result_need_not_be_able_to_travel(returned):
    assert returned(threading.Lock(), "drop") is None


@pytest.mark.parametrize(
    ("value", "place"),
    [
        (threading.Lock(), " is a _thread.lock"),
        ({"a": 1, "b": (2, types.SimpleNamespace(parts=threading.Lock()))}, "['b'][1].parts is a _thread.lock"),
        ([1, (n for n in ())], "[1] is a generator"),
        (type("Local", (), {"lock": threading.Lock()}), " is a type"),
    ],
)
@pytest.mark.parametrize("form", ["exact", "data", "pickle"])
def test_a_part_that_cannot_be_pickled_is_named_with_its_place(returned, value, place, form):
    with pytest.raises(Failure) as caught:
        returned(value, form)
    assert caught.value.code == "PYTHON_VALUE_UNFIT"
    assert str(caught.value).startswith(f"The result of {__name__}:release{place},")


def test_a_lack_of_memory_is_not_blamed_on_the_value(returned):
    class Huge:
        def __reduce__(self):
            raise MemoryError

    with pytest.raises(Failure, match=r"^MemoryError$"):
        returned(Huge(), "pickle")


@pytest.mark.parametrize(
    ("argument", "expected"),
    [
        ({TAG: ["decimal", "1.50"]}, Decimal("1.50")),
        ({TAG: ["dict", [[1, "a"], [[2, 3], {"b": None}], [TAG, 4]]]}, {1: "a", (2, 3): {"b": None}, TAG: 4}),
        ([Blob("bytes", b""), Blob("bytes", b"a")], [b"", b"a"]),
        (Blob("array", np.float32([1, 2]).tobytes(), "f4", [2, 1]), np.float32([[1], [2]])),
        (Blob("array", b"", "i4", [0]), np.int32([])),
        (Blob("pickle", stored(Point(np.ones(3), np.arange(2)))), Point(np.ones(3), np.arange(2))),
    ],
)
def test_arguments_arrive_as_their_python_types(received, argument, expected):
    assert repr(received(argument)) == repr(expected)


@pytest.mark.parametrize(
    ("argument", "expected"),
    [
        (Blob("array", np.float64([1, 2, 3, 4]).tobytes(), "f8", [2, 2]), [[1.0, 2.0], [3.0, 4.0]]),
        (Blob("array", b"\1\0", "b1", [2]), [True, False]),
        (Blob("array", b"", "i8", [0]), []),
    ],
)
def test_arrays_are_lists_without_numpy(received, monkeypatch, argument, expected):
    monkeypatch.setitem(sys.modules, "numpy", None)
    assert repr(received(argument)) == repr(expected)


def test_a_refused_argument_does_not_disturb_the_next_call(java):
    equal_keys = {TAG: ["dict", [[1, "a"], [1.0, "b"]]]}
    with pytest.raises(Failure, match="Two keys of a Java map are equal"):
        java.call("builtins:max", equal_keys, Blob("bytes", b"unread"))
    assert java.call("builtins:max", 1, 2) == 2


def test_a_lent_view_shows_the_store_until_python_drops_it(java, received, store):
    loan = [99, *store(b"abcd")[1:]]
    view = received(Blob("view", loan))[1:]
    with open(loan[1], "r+b") as file:
        os.pwrite(file.fileno(), b"B", loan[2] + 1)
    java.read_drops()
    assert (bytes(view), view.readonly, java.ended_loans.count(99)) == (b"Bcd", True, 0)

    del view
    java.read_drops()
    assert java.ended_loans.count(99) == 1


@pytest.mark.parametrize("is_lent", [False, True])
@pytest.mark.parametrize(
    ("kind", "content", "more"),
    [
        ("writable", stored(np.ones(2)), []),
        ("array", np.ones(2).tobytes(), ["f8", [2]]),
        ("pickle", stored(np.ones(2)), []),
        ("pickle", b"\1" + stored(np.ones(2))[1:], []),  # the flag of a value with tensors
    ],
    ids=["checkpoint", "array", "pickle", "tensors"],
)
def test_a_writable_argument_can_change_without_changing_the_store(received, store, kind, content, more, is_lent):
    loan = store(content)
    value = received(Blob(kind, loan if is_lent else content, *more))
    value[0] = 5
    assert value.tolist() == [5, 1]
    assert received(Blob("bytes", loan)) == content


def test_a_large_argument_is_read_in_the_store_and_no_other_sees_its_changes(java, received, store):
    loan = store(stored(np.zeros(100_000)))
    first, twin = received(Blob("pickle", loan)), received(Blob("pickle", loan))
    first[::1000] = 5
    assert not twin.any()

    address = first.ctypes.data
    del first, twin
    later = received(Blob("pickle", loan))
    assert not later.any()
    assert later.ctypes.data == address or private_pages.of(loan[1]) is None

    del later
    with open(loan[1], "r+b") as file:  # the store uses the place again
        os.pwrite(file.fileno(), stored(np.ones(100_000)), loan[2])
    assert received(Blob("pickle", loan)).all()


def test_a_change_does_not_hide_a_later_neighbour_on_the_same_page(received, store):
    content = stored(np.zeros(100_000))
    loan = store(content * 2)
    first = received(Blob("pickle", [*loan[:3], len(content)]))
    first[-1] = 5
    with open(loan[1], "r+b") as file:
        os.pwrite(file.fileno(), stored(np.ones(100_000)), loan[2] + len(content))

    assert received(Blob("pickle", [8, loan[1], loan[2] + len(content), len(content)])).all()


@pytest.mark.parametrize("has_room", [False, True])
def test_a_large_result_goes_to_the_store_if_that_has_room(java, returned, store, has_room):
    value = [np.arange(100_000.0), *(np.full(500, n) for n in range(100)), np.arange(10_000)]
    loan = store(bytes(2 << 20))
    java.place = loan if has_room else None

    result = returned(value, "pickle")

    np.testing.assert_equal(result.value, value)
    assert [kind for _, kind in java.rooms] == ["list"]
    with open(loan[1], "rb") as file:
        content = file.read()
    assert (value[0].tobytes() in content) == has_room
    assert content.startswith(b"-" * loan[2]) and content.endswith(b"-" * 64)


def test_only_a_blob_of_one_mebibyte_or_more_asks_for_room(java, returned):
    value = {"below": bytes((1 << 20) - 1), "at": bytes(1 << 20)}
    assert returned(value, "exact") == value
    assert java.rooms == [(1 << 20, None)]


def test_arrays_are_stored_without_a_copy_at_multiples_of_64():
    value = [np.arange(3, dtype=np.int8), np.arange(5.0)]
    pieces = pickles.Pickle(value).pieces()
    assert all(any(np.shares_memory(one, np.frombuffer(piece, "B")) for piece in pieces) for one in value)
    assert b"".join(pieces).rstrip(b"\0") == stored(value).rstrip(b"\0")
