"""A replica in a worker, with the calls of Java's `ReplicaProcess`."""

import asyncio
import contextlib
import decimal
import json
import queue
import threading
import time
from collections.abc import AsyncIterator
from typing import TypedDict

import pytest
from java_side import Failure, Question

import mobula
from mobula import serving
from mobula._worker.replica import Replica

EVENTS = queue.SimpleQueue()
"""What the methods of the shop have done."""

ROUTES = [
    *([name, "POST", "SINGLE"] for name in ("price", "echo", "fail", "fail_later", "hang", "block")),
    *([name, "POST", "SINGLE"] for name in ("refill", "refill_later", "block_later", "user")),
    ["thirds", "GET", "STREAM"],
    ["users", "POST", "BATCH"],
    ["users", "POST", "STREAM"],
    ["users_later", "POST", "STREAM"],
    ["prices", "POST", "BATCH"],
    ["first", "POST", "BATCH"],
    ["echo", "POST", "STREAM"],
    ["count", "GET", "STREAM"],
    ["count_later", "GET", "STREAM"],
]


class SlowToWrite(dict):
    def items(self):
        EVENTS.put("writing")
        time.sleep(0.3)
        return super().items()


class User(TypedDict):
    name: str


class Shop:
    gate = threading.Semaphore(0)
    found = SlowToWrite()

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

    def refill(self, owner):
        self.found["owner"] = owner
        return self.found

    async def refill_later(self, owner):
        return self.refill(owner)

    async def thirds(self):
        with decimal.localcontext() as context:
            context.prec = 3
            for _ in range(2):
                yield str(decimal.Decimal(1) / 3)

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

    async def block_later(self, _):
        await asyncio.to_thread(self.block, None)

    def user(self, name) -> User:
        return {"name": name, "password": "secret"}

    def users(self, names) -> list[User]:
        return [self.user(name) for name in names]

    async def users_later(self, names) -> AsyncIterator[User]:
        yield self.user(names[0])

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


def posted(data):
    return {"path": {}, "body": [{"type": "application/json", "data": data}]}


def texts(results):
    """The values of the results' fields, after the word JSON for such a result."""
    values = [value for each in results for value in (["JSON", each["json"]] if "json" in each else each.values())]
    return [value.decode() if isinstance(value, bytes) else value for value in values]


class Client:
    """Makes one request at a time."""

    def __init__(self, java):
        self._java = java
        self._element = None

    def call(self, method, *arguments):
        self._call = self._java.start(method, *arguments, is_concurrent=True)
        return self

    def send(self, route, *requests):
        return self.call(".request", None, route, list(requests))

    def post(self, name, body, style="SINGLE"):
        return self.send(f"POST /{style}/{name}", posted(json.dumps(body).encode()))

    def stream(self, name, query):
        return self.send(f"GET /STREAM/{name}", {"path": {}, "query": query})

    def answer(self):
        try:
            event = self._java.event(self._call)
        except Failure as failure:
            return ["FAILED", " ".join(failure.types), str(failure), failure.traceback]
        if isinstance(event, Question):
            self._element = event
            return ["MORE", *texts(event.values)]
        reply = event or {"results": []}
        return ["REFUSED", reply["refusal"]] if "refusal" in reply else ["DONE", *texts(reply["results"])]

    def next(self):
        self._java.reply(self._element, True)
        return self.answer()

    def close(self):
        self._java.stop(self._call)
        if self._element:
            self._java.reply(self._element, False)


def events(count):
    return [EVENTS.get(timeout=60) for _ in range(count)]


def settings_of(kind, routes, max_ongoing=16):
    arguments = '{"rate": 3}' if kind is Shop else "{}"
    folders = ["/model"] if kind is Shop else []
    sources = {"GET": "QUERY", "POST": "BODY"}
    routes = [[name, sources[verb], style, f"{verb} /{style}/{name}", []] for name, verb, style in routes]
    settings = {"files": {"notes": "/copy"}, "folders": folders, "arguments": arguments, "routes": routes}
    return f"{__name__}:{kind.__name__}", settings | {"id": "model#1", "max_ongoing": max_ongoing}


def replica_of(kind, routes):
    return Replica(*settings_of(kind, routes))


@pytest.fixture(autouse=True)
def fresh_state(monkeypatch):
    monkeypatch.setattr(serving, "_files", {})
    monkeypatch.setitem(globals(), "EVENTS", queue.SimpleQueue())


@pytest.fixture
def connect(java):
    """Makes a client of a shop that runs one request at a time."""
    java.call("mobula._worker.replica:Replica", *settings_of(Shop, ROUTES, max_ongoing=1), form="keep")
    yield lambda: Client(java)
    assert Client(java).call(".close").answer() == ["DONE"]


def test_java_learns_the_body_of_each_route():
    replica = replica_of(Shop, [["price", "POST", "SINGLE"], ["prices", "POST", "BATCH"], ["count", "GET", "STREAM"]])
    common = {"request": False, "query": True, "isBodyOptional": False}
    assert replica.parts() == {
        "POST /SINGLE/price": common | {"body": "JSON"},
        "POST /BATCH/prices": common | {"body": "BYTES"},
        "GET /STREAM/count": common | {"body": None},
    }
    assert not replica.has_health_check()


@pytest.mark.parametrize(
    ("route", "message"),
    [
        (["prize", "POST", "SINGLE"], "Shop has no method prize. Its methods: block, block_later, count, "),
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
    assert connection.call(".call_with_json", None, "facts", b'["notes"]').answer() == [
        "DONE",
        "JSON",
        '[["/model"],"/copy"]',
    ]
    failure = connection.call(".call_with_json", None, "facts", b'["other"]').answer()
    assert """no file "other". Its files: ['notes']""" in failure[2]


def test_a_batch_has_one_answer_for_each_input_in_their_order(connect):
    answer = connect().send("POST /BATCH/prices", posted(b"a"), posted(b"b")).answer()
    assert answer == ["DONE", "text/plain", "aaa", "text/plain", "bbb"]


def test_a_request_that_does_not_fit_is_left_out_of_its_batch(connect):
    requests = [posted(b"a") | {"query": {"bodies": "1"}}, posted(b"b")]
    _, status, _, _, *others = connect().send("POST /BATCH/prices", *requests).answer()
    assert (status, others) == (400, ["text/plain", "bbb"])


def test_malformed_json_is_left_out_of_its_batch(connect):
    answer = connect().send("POST /BATCH/users", posted(b"null"), posted(b'"a"')).answer()
    assert answer == ["DONE", "The body is null", "JSON", '{"name":"a"}']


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
    connection = connect().stream(name, {"to": "2"})
    answers = [connection.answer(), connection.next(), connection.next()]
    assert answers == [["MORE", "JSON", "0"], ["MORE", "JSON", "1"], ["DONE"]]


@pytest.mark.parametrize("name", ["refill", "refill_later"])
def test_the_next_request_cannot_change_a_result_that_is_being_written(connect, name):
    first = connect().post(name, "ada")
    assert events(1) == ["writing"]
    second = connect().post(name, "bob")
    assert [json.loads(each.answer()[2]) for each in (first, second)] == [{"owner": "ada"}, {"owner": "bob"}]


def test_the_elements_of_an_async_generator_share_its_context(connect):
    connection = connect().stream("thirds", {})
    assert [connection.answer(), connection.next()] == [["MORE", "JSON", '"0.333"']] * 2
    assert connection.next() == ["DONE"]


def test_a_list_can_be_a_stream(connect):
    connection = connect().post("echo", [None], "STREAM")
    assert [connection.answer(), connection.next()] == [["MORE", "JSON", "null"], ["DONE"]]


@pytest.mark.parametrize("name", ["count", "count_later"])
def test_a_stream_computes_no_element_for_a_client_that_has_left(connect, name):
    connection = connect().stream(name, {"to": "1000"})
    connection.answer()
    connection.close()
    assert events(2) == [0, "ended"]


def test_an_async_method_is_cancelled_when_its_client_leaves_a_replica_for_several_requests(java):
    java.call("mobula._worker.replica:Replica", *settings_of(Shop, ROUTES, max_ongoing=2), form="keep")
    connection = Client(java).post("hang", 0)
    assert events(1) == ["began"]
    connection.close()
    assert events(1) == ["ended"]
    assert Client(java).post("price", 1).answer() == ["DONE", "JSON", "3"]


def test_each_style_of_route_answers_only_the_declared_fields(connect):
    user = ["JSON", '{"name":"a"}']
    assert connect().post("user", "a").answer() == ["DONE", *user]
    assert connect().post("users", "a", "BATCH").answer() == ["DONE", *user]
    for name in "users", "users_later":
        connection = connect().post(name, ["a"], "STREAM")
        assert [connection.answer(), connection.next()] == [["MORE", *user], ["DONE"]]


@pytest.mark.parametrize("name", ["block", "block_later"])
def test_a_method_keeps_its_slot_after_its_client_has_left(connect, name):
    first = connect().post(name, 0)
    assert events(1) == ["began"]
    first.close()
    connect().post("price", 1).close()
    waiting = connect().post("price", 2)
    assert connect().call(".check_health", None).answer() == ["DONE"]  # needs no slot

    Shop.gate.release()

    assert waiting.answer() == ["DONE", "JSON", "6"]
    assert events(2) == ["ended", "price 2"]


def test_the_health_check_and_close_of_the_object_are_called(java):
    java.call("mobula._worker.replica:Replica", *settings_of(Checked, []), form="keep")
    assert java.call(".has_health_check")
    assert Client(java).call(".check_health", None).answer()[2] == "OSError: no disk"
    assert Client(java).call(".close").answer() == ["DONE"]
    assert events(1) == ["closed"]
