"""Carries exceptions from a worker to the caller, and turns Java's failures into Python's."""

import os
import pickle
import reprlib
import traceback
from collections.abc import Callable

from mobula import _raised, exceptions
from mobula._errors import MobulaError
from mobula._remote.messages import Incoming
from mobula._snapshot import by_value
from mobula._worker.errors import summary
from mobula.exceptions import RayTaskError

_OWN_FOLDER = os.path.dirname(__file__) + os.sep
_MAX_ITEM_CHARS = 80

_CLASSES: dict[str, type[MobulaError]] = {
    "ACTOR_CREATION_FAILED": exceptions.ActorDiedError,
    "ACTOR_DIED": exceptions.ActorDiedError,
    "ACTOR_NAME_TAKEN": exceptions.ActorAlreadyExistsError,
    "ACTOR_UNAVAILABLE": exceptions.ActorUnavailableError,
    "GET_TIMED_OUT": exceptions.GetTimeoutError,
    "OBJECT_LOST": exceptions.ObjectLostError,
    "OBJECT_LOST_LINEAGE_DROPPED": exceptions.ObjectLostError,
    "OBJECT_LOST_RETRIES_EXHAUSTED": exceptions.ObjectLostError,
    "OBJECT_STORE_FULL": exceptions.ObjectStoreFullError,
    "OWNER_DIED": exceptions.OwnerDiedError,
    "PLACEMENT_INFEASIBLE": exceptions.TaskUnschedulableError,
    "POISON_TASK": exceptions.WorkerCrashedError,
    "TASK_CANCELLED": exceptions.TaskCancelledError,
    "TASK_LOST_RETRIES_EXHAUSTED": exceptions.WorkerCrashedError,
    "TASK_MAY_HAVE_RUN": exceptions.WorkerCrashedError,
}

_REMEDIES = {"OBJECT_STORE_FULL": " Without a cluster, init(object_store_memory=…) sets the size."}

_PYTHON_WORDS = {
    "maxRetries(…)": "max_task_retries",
    "maxRetries(0)": "max_retries=0",
    "Raise maxRetries": "Raise max_retries",
    "getOrStart(…) or find(…)": "get_if_exists=True or get_actor(…)",
    ", or persist(ref) the result": "",
    ". Put it with replicas(2), or persist(ref) the others": "",
    "results of submitMany": "results of a task with num_returns",
    "start it with submit(…) rather than submitMany or stream": "give it num_returns=1",
}
"""The remedies in Java's messages, as a Python program can follow them."""


def pack(error: BaseException) -> tuple[str, bytes]:
    """The summary of a worker's exception, and the pickle that `read` takes."""
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = [frame for frame in report.stack if not frame.filename.startswith(_OWN_FOLDER)]
    text = f"In worker {os.getpid()} on {os.uname().nodename}:\n" + "".join(report.format()).rstrip()
    cause = error.cause if isinstance(error, RayTaskError) else error
    return summary(cause), pickle.dumps((summary(cause), text, _raised.pickled(cause, by_value.dumps)))


def read(message: Incoming) -> Callable[[], BaseException]:
    """The exception is made later, because its pickle may import the user's modules."""
    code, text = message.text(), message.text()
    raised = next(message.blobs) if message.number() else None

    def make() -> BaseException:
        if raised is not None and code == "TASK_FAILED":
            return _task_error(*pickle.loads(raised))
        if code == "IllegalArgumentException":
            return ValueError(text)
        error = _CLASSES.get(code, MobulaError)(code, _in_python_words(text) + _REMEDIES.get(code, ""))
        if code == "TASK_CANCELLED":  # Ray raises either class, depending on whether the task has begun
            return _of_both_classes(error, "")
        error.__cause__ = None if raised is None else _task_error(*pickle.loads(raised))
        return error

    return make


def of_item(name: str, index: int, item: object, raised: bytes) -> BaseException:
    """The exception for an item of a map, from the pickle of `pack`."""
    short = reprlib.Repr()
    short.maxstring = short.maxother = _MAX_ITEM_CHARS
    try:
        shown = short.repr(item)
    except ValueError:  # a number with too many digits
        shown = type(item).__name__
    if len(shown) > _MAX_ITEM_CHARS:
        shown = shown[:_MAX_ITEM_CHARS] + "…"
    line, text, pickled = pickle.loads(raised)
    error = _task_error(line, f"Item {index} ({shown}) of {name} failed. {text}", pickled)
    vars(error)["item_index"] = index
    return error


def _in_python_words(text: str) -> str:
    for java, python in _PYTHON_WORDS.items():
        text = text.replace(java, python)
    return text


def _task_error(line: str, text: str, pickled: bytes) -> BaseException:
    try:
        cause = pickle.loads(pickled)
    except Exception:
        cause = RuntimeError(f"{line} (the exception itself cannot be pickled, or its class is missing here)")
    return _of_both_classes(cause, text)


def _of_both_classes(cause: BaseException, text: str) -> BaseException:
    own = {"cause": cause, "traceback_str": text}
    plain = _raised.make(RayTaskError, (), {"code": "TASK_FAILED", **own})
    if not _raised.keeps_its_class(cause):
        return plain
    code = {} if hasattr(cause, "code") else {"code": "TASK_FAILED"}
    methods = {"__str__": RayTaskError.__str__, "__reduce__": lambda _: (_of_both_classes, (cause, text))}
    if (both := _raised.of_both_classes(cause, RayTaskError, code | own, methods)) is not None:
        return both
    cause.__cause__ = plain
    return cause
