"""A replica behind its socket, with the messages of Java's `RequestConnection`."""

import asyncio
import contextlib
import json
import queue
import socket
import struct
import threading

import pytest

import mobula
from mobula import serving
from mobula._worker.replica import Replica

EVENTS = queue.SimpleQueue()
"""What the methods of the shop have done."""

BODY = [["body", None, "application/json"]]
ROUTES = [
    *([name, "POST", "SINGLE"] for name in ("price", "echo", "fail", "fail_later", "hang", "block")),
    ["prices", "POST", "BATCH"],
    ["first", "POST", "BATCH"],
    ["echo", "POST", "STREAM"],
    ["count", "GET", "STREAM"],
    ["count_later", "GET", "STREAM"],
]


class Shop:
    gate = threading.Semaphore(0)

    def __init__(self, *folders, rate=2):
        self.folders, self.rate = folders, rate

    def facts(self, name):
        return [self.folders, mobula.deployment_file(name)]

    def price(self, amount):
        EVENTS.put(f"price {amount}")
        return amount * self.rate

    async def prices(self, bodies: list[bytes]):
        return (mobula.Media("text/plain", body * self.rate) for body in bodies)

    def first(self, bodies):
        return bodies[0]

    def echo(self, body):
        return body

    def fail(self, kind):
        raise {"input": mobula.BadInput, "key": KeyError, "exit": SystemExit}[kind]("é\ud800")

    async def fail_later(self, kind):
        self.fail(kind)

    async def hang(self, _):
        try:
            EVENTS.put("began")
            await asyncio.Event().wait()
        finally:
            EVENTS.put("ended")

    def block(self, _):
        EVENTS.put("began")
        self.gate.acquire()
        EVENTS.put("ended")

    def count(self, to: int):
        try:
            for number in range(to):
                EVENTS.put(number)
                yield number
        finally:
            EVENTS.put("ended")

    async def count_later(self, to: int):
        with contextlib.closing(self.count(to)) as numbers:
            for number in numbers:
                yield number


class Checked:
    async def check_health(self):
        raise OSError("no disk")

    def close(self):
        EVENTS.put("closed")


class Connection:
    def __init__(self):
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(60)
        self._socket.connect("socket")
        self._reader = self._socket.makefile("rb")

    def send(self, style, name, inputs, *contents):
        pieces = [json.dumps([style, name, inputs]).encode(), *contents]
        self._socket.sendall(struct.pack(f">{len(pieces) + 1}i", len(pieces), *map(len, pieces)) + b"".join(pieces))
        return self

    def post(self, name, body, style="SINGLE"):
        return self.send(style, name, [BODY], json.dumps(body).encode())

    def answer(self):
        count = int.from_bytes(self._reader.read(4), "big")
        return [self._reader.read(size).decode() for size in struct.unpack(f">{count}i", self._reader.read(4 * count))]

    def next(self):
        self._socket.sendall(bytes(4))
        return self.answer()

    def close(self):
        self._reader.close()
        self._socket.close()


def events(count):
    return [EVENTS.get(timeout=60) for _ in range(count)]


def replica_of(kind, routes, max_ongoing=16):
    arguments = '{"rate": 3}' if kind is Shop else "{}"
    folders = ["/model"] if kind is Shop else []
    routes = [[*route, f"{route[1]} /{route[0]}", []] for route in routes]
    settings = {"files": {"notes": "/copy"}, "folders": folders, "arguments": arguments, "routes": routes}
    return Replica(
        f"{__name__}:{kind.__name__}", settings | {"max_ongoing": max_ongoing, "takes_turns": False}, "socket"
    )


@pytest.fixture(autouse=True)
def fresh_state(monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)  # the whole path may be too long for a socket
    monkeypatch.setattr(serving, "_files", {})
    monkeypatch.setitem(globals(), "EVENTS", queue.SimpleQueue())


@pytest.fixture
def connect():
    """Opens a connection to a shop that runs one request at a time."""
    thread = threading.Thread(target=replica_of(Shop, ROUTES, max_ongoing=1).serve, daemon=True)
    thread.start()
    with contextlib.ExitStack() as connections:

        def opened():
            return connections.enter_context(contextlib.closing(Connection()))

        yield opened
        assert opened().send("CLOSE", "close", []).answer() == ["DONE"]
    thread.join(60)
    assert not thread.is_alive()


def test_java_learns_the_body_of_each_route():
    replica = replica_of(Shop, [["price", "POST", "SINGLE"], ["prices", "POST", "BATCH"], ["count", "GET", "STREAM"]])
    assert replica.bodies() == {"SINGLE price": "JSON", "BATCH prices": "BYTES"}
    assert not replica.has_health_check()


@pytest.mark.parametrize(
    ("route", "message"),
    [
        (["prize", "POST", "SINGLE"], "Shop has no method prize. Its methods: block, count, "),
        (["rate", "GET", "SINGLE"], "Shop has no method rate"),
        (["count", "GET", "SINGLE"], "is a generator: list it under post-stream, get-stream or route-stream"),
        (["count_later", "POST", "BATCH"], "is a generator"),
    ],
)
def test_a_method_that_does_not_fit_its_route_fails_the_deploy(route, message):
    with pytest.raises((AttributeError, TypeError), match=message):
        replica_of(Shop, [route])


def test_the_object_gets_its_model_its_arguments_and_its_files(connect):
    connection = connect()
    assert connection.post("price", 5).answer() == ["DONE", "JSON", "15"]
    assert connection.send("CALL", "facts", ["notes"]).answer() == ["DONE", "JSON", '[["/model"],"/copy"]']
    assert """no file "other". Its files: ['notes']""" in connection.send("CALL", "facts", ["other"]).answer()[2]


def test_a_batch_has_one_answer_for_each_input_in_their_order(connect):
    answer = connect().send("BATCH", "prices", [BODY, BODY], b"a", b"b").answer()
    assert answer == ["DONE", "text/plain", "aaa", "text/plain", "bbb"]


@pytest.mark.parametrize(
    ("style", "name", "body", "message"),
    [
        ("BATCH", "first", [1, 2], "returned 2 results for a batch of 1"),
        ("BATCH", "first", "a", "returned a str. It must return a list with one result for each input"),
        ("BATCH", "first", {"a": 1}, "returned a dict"),
        ("STREAM", "echo", 1, "returned a int. It must return a generator"),
        ("STREAM", "echo", "ab", "returned a str"),
    ],
)
def test_a_result_that_cannot_be_divided_is_refused(connect, style, name, body, message):
    outcome, _, summary, _ = connect().post(name, body, style).answer()
    assert outcome == "FAILED" and message in summary


@pytest.mark.parametrize("name", ["fail", "fail_later"])
def test_no_exception_ends_the_replica(connect, name):
    connection = connect()
    assert connection.post(name, "exit").answer()[:2] == ["FAILED", "SystemExit BaseException"]
    assert connection.post(name, "input").answer() == ["REFUSED", "é\\ud800"]
    _, types, summary, traceback = connection.post(name, "key").answer()
    assert (types, summary) == ("KeyError LookupError Exception BaseException", "KeyError: 'é\\ud800'")
    assert "in fail\n" in traceback and "_worker" not in traceback


@pytest.mark.parametrize("name", ["count", "count_later"])
def test_a_stream_sends_its_elements_and_then_its_end(connect, name):
    connection = connect().send("STREAM", name, {"to": "2"})
    answers = [connection.answer(), connection.next(), connection.next()]
    assert answers == [["MORE", "JSON", "0"], ["MORE", "JSON", "1"], ["DONE"]]


def test_a_list_can_be_a_stream(connect):
    connection = connect().post("echo", [None], "STREAM")
    assert [connection.answer(), connection.next()] == [["MORE", "JSON", "null"], ["DONE"]]


@pytest.mark.parametrize("name", ["count", "count_later"])
def test_a_stream_computes_no_element_for_a_client_that_has_left(connect, name):
    connection = connect().send("STREAM", name, {"to": "1000"})
    connection.answer()
    connection.close()
    assert events(2) == [0, "ended"]


def test_an_async_method_is_cancelled_when_its_client_leaves(connect):
    connection = connect().post("hang", None)
    assert events(1) == ["began"]
    connection.close()
    assert events(1) == ["ended"]
    assert connect().post("price", 1).answer() == ["DONE", "JSON", "3"]


def test_a_plain_method_keeps_its_slot_after_its_client_has_left(connect):
    first = connect().post("block", None)
    assert events(1) == ["began"]
    first.close()
    connect().post("price", 1).close()
    waiting = connect().post("price", 2)
    assert connect().send("CHECK", "check_health", []).answer() == ["DONE"]  # needs no slot

    Shop.gate.release()

    assert waiting.answer() == ["DONE", "JSON", "6"]
    assert events(2) == ["ended", "price 2"]


def test_the_health_check_and_close_of_the_object_are_called():
    replica = replica_of(Checked, [])
    threading.Thread(target=replica.serve, daemon=True).start()
    with contextlib.closing(Connection()) as connection:
        assert replica.has_health_check()
        assert connection.send("CHECK", "check_health", []).answer()[2] == "OSError: no disk"
        assert connection.send("CLOSE", "close", []).answer() == ["DONE"]
    assert events(1) == ["closed"]
