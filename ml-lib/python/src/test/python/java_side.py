"""Java's end of the connection to a worker."""

import collections
import functools
import io
import json
import pickle
import struct
from decimal import Decimal
from typing import Any, NamedTuple

import numpy as np

from mobula._protocol import messages
from mobula._remote import encryption

TAG = "\0"
KINDS = [kind.__name__ for kind in messages.KINDS]


class Question(NamedTuple):
    number: int
    name: str
    values: list


class PythonValue(NamedTuple):
    type: str
    value: Any


class Blob:
    """An argument whose bytes follow the message. A list in place of the bytes is a loan from the store."""

    def __init__(self, kind, content, *more):
        self.kind, self.content, self.more = kind, content, more


class Failure(Exception):
    """The worker has ended a call with an error."""

    def __init__(self, code, types, summary, traceback, cause):
        super().__init__(summary)
        self.code, self.types, self.traceback, self.cause = code, types, traceback, cause


class JavaException(Exception):
    """An answer raises this to throw into Python. A call raises it if Python has not caught it."""

    def __init__(self, number):
        self.number = number


def stored(value):
    """The bytes of a `PythonValue`, in the layout that runs store."""
    arrays = []
    parts = [pickle.dumps(value, 5, buffer_callback=arrays.append), *(bytes(array.raw()) for array in arrays)]
    content = struct.pack(f"<{len(parts) + 2}q", 0, len(parts), *map(len, parts))
    for part in parts:
        content += bytes(-len(content) % 64) + part
    return content


def loaded(content):
    count = struct.unpack_from("<q", content, 8)[0]
    end, parts = 16 + 8 * count, []
    for size in struct.unpack_from(f"<{count}q", content, 16):
        start = (end + 63) // 64 * 64
        end = start + size
        parts.append(content[start:end])
    return Unpickler(io.BytesIO(parts[0]), buffers=parts[1:]).load()


def cipher(_, content):
    """Stands for Java's answer to `encrypt`, and to `decrypt`."""
    return (content.content if isinstance(content, Blob) else content)[::-1]


class Unpickler(pickle.Unpickler):
    """Decrypts without a worker's connection."""

    def find_class(self, module, name):
        found = super().find_class(module, name)
        return functools.partial(found, ask=cipher) if found is encryption.load else found


class JavaSide:
    def __init__(self, connection):
        self.answer = lambda kind, *values: None
        self.asks = []
        self.imported = []
        self.prepared_nanos = 0
        self.ended_loans = []
        self.rooms = []
        self.keeps_pickles = False
        """Whether a pickle stays a `Blob`, which can be passed on as Java does."""
        self.place = None
        """The loan with which a request for room is answered: its number, file, offset and size."""
        self.socket = connection
        self.socket.settimeout(60)
        self._reader = connection.makefile("rb")
        self._calls = 0
        self._events = collections.defaultdict(list)

    def close(self):
        self._reader.close()
        self.socket.close()

    def call(self, target, /, *arguments, form="exact", **keywords):
        number = self.start(target, *arguments, form=form, **keywords)
        while isinstance(event := self.event(number), Question):
            self.asks.append((event.name, *event.values))
            try:
                self.reply(event, self.answer(event.name, *event.values))
            except JavaException as thrown:
                texts = [b"IOException", b"The disk is full", b"java.io.IOException"]
                self.socket.sendall(_frame("Refusal", [event.number, 1, 1, thrown.number, 0], texts))
        return event

    def start(self, target, /, *arguments, **more):
        """Returns the number of the call."""
        self.socket.sendall(self.message_of_call(target, *arguments, **more))
        return self._calls

    def message_of_call(self, target, /, *arguments, form="exact", is_concurrent=False, **keywords):
        self._calls += 1
        numbers, blobs = _value([arguments, keywords])
        head = [self._calls, 0, 1, 0, 1, is_concurrent, 1, 0, 0, 1]  # only a name, a form, one result and one value
        return _frame("Run", head + numbers, [target.encode(), form.encode(), *blobs])

    def read_drops(self):
        """They follow the result of a call."""
        self.call("builtins:int")
        self.call("builtins:int")

    def stop(self, call):
        self.socket.sendall(_frame("Stop", [call], []))

    def reply(self, question, answer):
        numbers, blobs = _value(answer)
        self.socket.sendall(_frame("Answer", [question.number, 1, *numbers], blobs))

    def event(self, call):
        """The next `Question` of the call, or its result. Raises its failure."""
        while not self._events[call]:
            self._read()
        if isinstance(event := self._events[call].pop(0), Exception):
            raise event
        return event[0]

    def _read(self):
        _, kind, number_count, blob_count = struct.unpack("<4q", self._reader.read(32))
        head = struct.unpack(f"<{number_count + blob_count}q", self._reader.read(8 * (number_count + blob_count)))
        numbers, blobs = iter(head[:number_count]), iter([self._reader.read(size) for size in head[number_count:]])

        def texts():
            return [next(blobs).decode() for _ in range(next(numbers))]

        match KINDS[kind]:
            case "Drop":
                self.ended_loans += list(numbers)[1:]
            case "Imported":
                self.imported += texts()
            case "Prepared":
                self.prepared_nanos += list(numbers)[1]
            case "Returned":
                call, _ = next(numbers), next(numbers)
                self._events[call].append([self._loaded(numbers, blobs)])
            case "Failed":
                call, code, types = next(numbers), texts(), texts()
                summary, traceback, cause = next(blobs).decode(), next(blobs).decode(), [*numbers, None][1]
                self._events[call].append(
                    Failure(code[0], types, summary, traceback, cause) if code else JavaException(cause)
                )
            case "Ask":
                number, call = next(numbers), next(numbers) if next(numbers) else self._calls
                self._take(call, Question(number, next(blobs).decode(), self._loaded(numbers, blobs)))
            case other:
                raise AssertionError(f"Java does not expect the message {other}")

    def _take(self, call, question):
        if question.name in ("encrypt", "decrypt"):
            self.reply(question, cipher(question.name, *question.values))
            return
        if question.name != "room":
            self._events[call].append([question])
            return
        self.rooms.append(tuple(question.values))
        numbers, blobs = [question.number, 0], []
        if self.place:
            loan, file, offset, size = self.place
            numbers, blobs = [question.number, 1, 0, 1, loan, offset, size, 0], [file.encode()]
        self.socket.sendall(_frame("Answer", numbers, blobs))

    def _loaded(self, numbers, contents):
        assert next(numbers) == 0, "The value holds objects"
        blobs = [self._filled(loan) if (loan := next(numbers)) else next(contents) for _ in range(next(numbers))]
        assert next(numbers) == 1, "The value is no data"
        text = next(contents).decode("ascii")
        body = json.loads(text, object_hook=lambda fields: _untagged(fields, blobs, self.keeps_pickles))
        assert blobs == [None] * len(blobs), "The message has a blob that it does not name"
        return body

    def _filled(self, loan):
        number, file, offset, _ = self.place
        assert loan == number
        with open(file, "rb") as store:
            return store.read()[offset : offset + self.rooms[-1][0]]


def _frame(kind, numbers, blobs):
    head = [KINDS.index(kind), len(numbers), len(blobs), *numbers, *map(len, blobs)]
    size = 8 * (len(head) + 1) + sum(map(len, blobs))
    return struct.pack(f"<{len(head) + 1}q", size, *head) + b"".join(blobs)


def _value(body):
    given = []

    def tagged(blob):
        blob = Blob("bytes", blob) if isinstance(blob, bytes) else blob
        given.append(blob.content)
        return {TAG: [blob.kind, len(given) - 1, *blob.more]}

    text = json.dumps(body, default=tagged).encode()
    numbers, blobs = [0, len(given)], []
    for one in given:
        numbers += [one[0], *one[2:]] if isinstance(one, list) else [0]
        blobs.append(one[1].encode() if isinstance(one, list) else one)
    return [*numbers, 1], [*blobs, text]


def _untagged(fields, blobs, keeps_pickles):
    if TAG not in fields:
        return fields
    kind, content, *more = fields[TAG]
    if kind == "dict":
        return {tuple(key) if isinstance(key, list) else key: value for key, value in content}
    if kind == "decimal":
        return Decimal(content)
    blob, blobs[content] = blobs[content], None
    if kind == "array":
        assert more[0] in ("f8", "f4", "i8", "i4", "i2", "b1"), "Java has no such array"
        return np.frombuffer(blob, more[0]).reshape(more[1])
    if keeps_pickles:
        return Blob(kind, blob)
    return PythonValue(more[0], loaded(blob)) if kind == "pickle" else blob
