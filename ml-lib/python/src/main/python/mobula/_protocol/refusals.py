"""Turns Java's exceptions into Python's."""

import pickle

from mobula import _raised, exceptions
from mobula._errors import MobulaError
from mobula._names import findable, released_as
from mobula._protocol.messages import Refusal
from mobula.exceptions import RayTaskError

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
    "it was stopped.": "it was stopped, as by exit_actor().",
    "ifChanged(IfChanged.REPEAT)": 'if_changed="repeat"',
    "ifChanged(IfChanged.KEEP)": 'if_changed="keep"',
    "Read it with find(…), wait for its end,": "Wait for its end,",
    "Test the trainable with a single configuration, or set retry(…)": "Fix the function, or set retry",
    "Run.retryFrom(path)": "retry(from_step=path)",
    "so --if-changed has no effect": "so if_changed has no effect",
    "When the cause is fixed, Run.retry()": "After an edit, call mobula.retry(run, workflow). Otherwise Run.retry()",
    "maxRetries(0)": "max_retries=0",
    "Raise maxRetries": "Raise max_retries",
    "allow more restarts: retry(Retry.times(…))": "allow more restarts with retry=…",
    ", or retry(…) does not name this exception": "",
    "startTimeout(…)": "start_timeout",
    "Leave out trials(…)": "Leave out trials",
    "retryFailed()": "retry_failed=True",
    "Watch it with find(…), or stop it": "Stop it",
    "maxQueued": "max_queued",
    "respondAsync": "respond_async",
    "maxMemory": "max_memory",
    "canary(…) or shadow(…)": "canary=… or shadow=…",
    "`without-tokens: true` in `listen`; in Java, with withoutTokens() before http(…) and deploy(…)": (
        '`"without-tokens": True` in `listen`'
    ),
    "neverGiveUp() in Java, `give-up-after: never` in a step, or ": "",
    'give_up_after="never" in Python': 'give_up_after="never"',
    "getOrStart(…) or find(…)": "get_if_exists=True or get_actor(…)",
    ", or persist(ref) the result": "",
    ". Put it with replicas(2), or persist(ref) the others": "",
    "results of submitMany": "results of a task with num_returns",
    "start it with submit(…) rather than submitMany or stream": "give it num_returns=1",
}
"""The remedies in Java's messages, as a Python program can follow them."""


def exception(refusal: Refusal) -> BaseException:
    code, raised = refusal.code, refusal.raised
    if raised is not None and code == "TASK_FAILED":
        return task_error(*pickle.loads(raised))
    if code == "IllegalArgumentException":
        return ValueError(in_python_words(refusal.message))
    error = _CLASSES.get(code, MobulaError)(code, in_python_words(refusal.message) + _REMEDIES.get(code, ""))
    if code == "TASK_CANCELLED":  # Ray raises either class, depending on whether the task has begun
        return of_both_classes(error, "")
    error.__cause__ = None if raised is None else task_error(*pickle.loads(raised))
    return error


def in_python_words(text: str) -> str:
    for java, python in _PYTHON_WORDS.items():
        text = text.replace(java, python)
    return text


def task_error(line: str, text: str, pickled: bytes) -> BaseException:
    try:
        cause = pickle.loads(pickled)
    except Exception:
        cause = RuntimeError(f"{line} (the exception itself cannot be pickled, or its class is missing here)")
    return of_both_classes(cause, text)


@released_as("mobula._remote.failures:_of_both_classes")
def of_both_classes(cause: BaseException, text: str) -> BaseException:
    """Stored pickles name this function."""
    own = {"cause": cause, "traceback_str": text}
    plain = _raised.make(RayTaskError, (), {"code": "TASK_FAILED", **own})
    if not _raised.keeps_its_class(cause):
        return plain
    code = {} if hasattr(cause, "code") else {"code": "TASK_FAILED"}
    methods = {"__str__": RayTaskError.__str__, "__reduce__": lambda _: (findable(of_both_classes), (cause, text))}
    if (both := _raised.of_both_classes(cause, RayTaskError, code | own, methods)) is not None:
        return both
    cause.__cause__ = plain
    return cause
