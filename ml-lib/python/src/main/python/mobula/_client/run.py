"""A run on the cluster."""

import contextlib
import functools
import json
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any, Generic, Literal, NamedTuple, TypeVar

from mobula import _jupyter
from mobula._client import own_file
from mobula._client.api import SERVER_IS_AWAY, WAIT_MILLIS, Api, path_of
from mobula._client.sweeps import SweepCalls
from mobula._client.values import read_result, read_trial
from mobula._errors import MobulaError, RunFailed
from mobula._libraries.runs import State
from mobula._libraries.settings import note
from mobula._values.plain import to_json

R = TypeVar("R")


_ENDED = ("succeeded", "failed", "cancelled")
_DONE = ("succeeded", "cached", "skipped")
_WATCH_MILLIS = 1_000
_JAVA_LINES = ("\tat ", "\t... ")
_CODES = {
    "timedOut": "STEP_TIMED_OUT",
    "lost": "STEP_LOST",
    "unknown": "STEP_OUTCOME_UNKNOWN",
    "codeChanged": "STEP_CODE_CHANGED",
}


class LogEntry(NamedTuple):
    """Output of a step, or its exception."""

    step: str
    kind: Literal["output", "failure", "notice"]
    text: str


class Run(SweepCalls, Generic[R]):
    """One execution of a workflow, a sweep or a training run. It continues without this program."""

    def __init__(self, api: Api, id: str, *, allow_pickle: bool, watch_offset: int = 0) -> None:
        self.id = id
        self._api = api
        self._path = path_of("runs", id)
        self._allow_pickle = allow_pickle
        self._watch_offset = watch_offset

    def __repr__(self) -> str:
        return f"Run({self.id!r})"

    def _repr_html_(self) -> str:
        return self._html(self._progress())

    def state(self) -> State:
        state: State = self._api.get(self._path)["run"]["state"]
        return state

    def steps(self) -> list[dict[str, Any]]:
        """The steps that have begun, each with `path`, `state`, `attempts` and more."""
        return list(self._api.pages(f"{self._path}/steps", limit=1000))

    def result(self, timeout: float | None = None) -> R:
        """Waits for the end. Raises RunFailed, or TimeoutError after this many seconds; the run then continues."""
        with self._waiting():
            run = self._await_success(timeout)
        result: R = read_result(self._api, self.id, None, self._allow_pickle)
        if result is None and (parent := run.get("parent")):  # no error, because a program may only want to wait
            if (outer := self._outer()) is not self:
                try:
                    return outer.result(timeout)
                except MobulaError as refusal:
                    if refusal.code != "CONFLICT":  # a pickle, which this run may not load
                        raise
            note(
                f"{self.id} has no result of its own, because a step of the run {parent} has started it."
                f" Use result() or step_result(…) of client.run({parent!r}, allow_pickle=True)"
            )
        return result

    def _outer(self) -> "Run[R]":
        """The run that `Client.sweep` or `Client.train` has returned, if this is the one within it."""
        id = own_file.outer_id(self._api, self.id)
        return self if id == self.id else Run(self._api, id, allow_pickle=self._allow_pickle)

    @functools.cached_property
    def _first_details(self) -> dict[str, Any]:
        return dict(self._api.get(self._path))

    def _reworded(self, text: str) -> str:
        """Hides the files and the inner run that the user has not made."""
        if own_file.defines(self._first_details):
            text = own_file.with_outer_id(text, self._first_details["run"])
        return own_file.without_file_names(text)

    @contextlib.contextmanager
    def _waiting(self) -> Iterator[None]:
        """Says how to wait again, because a second start of the program would repeat the work."""
        try:
            yield
        except MobulaError as error:
            if error.code not in SERVER_IS_AWAY:
                raise
            again = f"client.run({self.id!r}{', allow_pickle=True' if self._allow_pickle else ''}).watch()"
            remedy = f"The run is saved. When the cluster is back, wait for it with {again}"
            raise MobulaError(error.code, f"{error}\n{remedy}") from None

    def _await_success(self, timeout: float | None) -> dict[str, Any]:
        began = time.monotonic()
        after = self._api.get("/run-events")["next"]
        while (details := self._api.get(self._path))["run"]["state"] not in _ENDED:
            left = WAIT_MILLIS if timeout is None else round((timeout + began - time.monotonic()) * 1000)
            if left <= 0:
                raise TimeoutError(
                    f"Run {self.id} has not ended in {timeout} s, and continues. steps() shows its waits"
                )
            workflow = details["run"]["workflow"]
            after = self._api.get("/run-events", after=after, workflow=workflow, waitMillis=min(left, WAIT_MILLIS))[
                "next"
            ]
        if details["run"]["state"] != "succeeded":
            raise self._failure(details)
        return dict(details["run"])

    def step_result(self, path: str) -> Any:
        """The result of a step that has succeeded, such as `score[2]/score`."""
        return read_result(self._api, self.id, path, self._allow_pickle)

    def logs(self, *, follow: bool = False, step: str | None = None) -> Iterator[LogEntry]:
        """The output and the exceptions of the steps so far, or with `follow` until the run's end."""
        for entries in self._log_parts(step, WAIT_MILLIS if follow else 0):
            yield from entries

    def watch(self) -> R:
        """Like `result`, and meanwhile shows the progress and the output of the steps. A notebook gets bars.

        After a retry, it leaves out the earlier output. `logs` has all of it.
        """
        output = _jupyter.new_output()
        shown: set[str] = set()
        shown_at = 0.0
        last_failure = None
        for entries in self._log_parts(None, _WATCH_MILLIS, self._watch_offset):
            for entry in entries:
                lines = self._reworded(entry.text).splitlines()
                if entry.kind == "failure":
                    failure = [line for line in lines if not line.startswith(_JAVA_LINES)]
                    is_repeated = len(failure) > 1 and failure == last_failure
                    lines = [f"{failure[0]} (traceback as above)"] if is_repeated else failure
                    last_failure = failure
                for line in lines:
                    print(f"({entry.step or self.id}) {line}", file=sys.stderr)
            if time.monotonic() - shown_at >= _WATCH_MILLIS / 1000:
                shown, shown_at = self._show_progress(shown, output), time.monotonic()
        self._show_progress(shown, output)
        return self.result()

    def signal(self, name: str, payload: object = True, *, id: str | None = None) -> None:
        """Sends JSON, also before the run waits for it. A signal with the name and id of an earlier one is ignored."""
        payload = to_json(payload, "The payload")
        self._api.change(
            "POST", f"{self._path}/signal", {"name": name, "payload": payload} | ({"id": id} if id else {})
        )

    def cancel(self) -> None:
        """Interrupts the running tasks, and starts no more."""
        self._api.change("POST", f"{self._path}/cancel")

    def retry(self, *, from_step: str | None = None) -> None:
        """Continues an ended run with its own code. `Client.retry` continues a workflow with changed code."""
        run = self._outer()
        offset = end_of_log(self._api, run.id)
        self._api.change("POST", f"{run._path}/retry", None, **{"from": from_step})
        run._watch_offset = offset

    def trials(self) -> list[dict[str, Any]]:
        """The trials of the run's newest sweep, the best first, each with `config`, `metrics` and `status`."""
        sweep = self._newest("sweeps")
        return _jupyter.Trials(map(read_trial, self._api.pages(f"{sweep}/trials", limit=1000)), self._api.url + sweep)

    def curves(self) -> dict[str, dict[int, float]]:
        """For each metric of the newest training run, its mean over the ranks by step; at most 2,000 points."""
        curves = self._api.get(self._newest("training") + "/curves", points=2000)["curves"]
        return {curve["name"]: dict(zip(curve["steps"], curve["values"], strict=True)) for curve in curves}

    def _newest(self, kind: str) -> str:
        if self._api.get(self._path)["run"]["kind"] != "workflow":
            return path_of(kind, self.id)
        for child in self._api.get(path_of(kind), parent=self.id, limit=1)["items"]:
            return path_of(kind, child["run"]["id"])
        raise MobulaError("NOT_FOUND", f"No step of run {self.id} has started {kind}. steps() shows how far it is")

    def _log_parts(self, step: str | None, wait_millis: int, offset: int = 0) -> Iterator[list[LogEntry]]:
        while True:
            with self._waiting():
                part = self._api.get(f"{self._path}/logs", step=step, offset=offset, waitMillis=wait_millis)
            yield [LogEntry(entry["step"], entry["kind"], entry["text"]) for entry in part["entries"]]
            if part["ended"] or not (wait_millis or part["more"]):
                return
            offset = part["nextOffset"]

    def _show_progress(self, shown: set[str], output: Callable[[str, str], None] | None) -> set[str]:
        """Replaces the output in a notebook, or else prints the lines that have changed. Returns all lines."""
        with self._waiting():
            parts = self._progress()
        lines = [f"{part.name}: {part.text}" for part in parts]
        if output:
            output(self._html(parts), "\n".join(lines))
        elif changed := [line for line in lines if line not in shown]:
            print(*changed, sep="\n", file=sys.stderr, flush=True)
        return set(lines)

    def _progress(self) -> list[_jupyter.Progress]:
        parts = []
        for step in self._api.get(f"{self._path}/progress")["names"]:
            counts = step["states"]
            text = ", ".join(f"{count} {state}" for state, count in counts.items())
            done = sum(counts.get(state, 0) for state in _DONE)
            parts.append(_jupyter.Progress(f"{self.id} {step['name']}", text, done, sum(counts.values())))
        for kind in ("sweeps", "training"):
            for child in self._api.get(path_of(kind), parent=self.id)["items"]:
                done, total = child.get("done", 0), child.get("size") if kind == "sweeps" else None
                text = f"{done} of {total or '?'} trials" if kind == "sweeps" else f"step {done}"
                text += f", {json.dumps(child['metrics'])}" if child["metrics"] else ""
                parts.append(_jupyter.Progress(self._reworded(child["run"]["id"]), text, done, total))
        return parts

    def _html(self, parts: list[_jupyter.Progress]) -> str:
        return _jupyter.card(
            f"Run {self.id}: {self.state()}", self._api.url + self._path, _jupyter.progress_table(parts)
        )

    def _failure(self, details: dict[str, Any]) -> RunFailed:
        failure = details.get("failure", {})
        step = failure.get("step")
        if details["run"]["state"] == "cancelled":
            return RunFailed("RUN_CANCELLED", f"Run {self.id} was cancelled. {_retry_advice(details)}", step)
        code = _CODES.get(failure.get("reason", ""), "STEP_FAILED")
        remedy = f"Run.logs() has the details. {_retry_advice(details)}"
        if code == "STEP_CODE_CHANGED":
            remedy = f"Restore the code, or run the step again with from_step={step!r} in Client.retry()"
        cause = self._reworded(failure.get("message", details["run"].get("note", "")))
        return RunFailed(code, f"Run {self.id} has failed{f' in step {step}' if step else ''}: {cause}\n{remedy}", step)


def end_of_log(api: Api, id: str) -> int:
    """The offset at which the output of a retry will begin."""
    offset, has_more = 0, True
    with contextlib.suppress(MobulaError):  # the retry itself reports a wrong id, with its own remedy
        while has_more:
            part = api.get(path_of("runs", id, "logs"), offset=offset)
            offset, has_more = part.get("nextOffset", offset), part.get("more", False)
    return offset


def _retry_advice(details: dict[str, Any]) -> str:
    if "retry" not in details["actions"]:  # the cluster does not have the run's code
        parent = details["run"].get("parent")
        return f"Retry the run {parent}, which has started it" if parent else "Start its program again"
    return (
        "Run.retry() continues the run with the same code. After a change of the code, use Client.retry() for a"
        " workflow function or file, and Client.sweep(retry_run=…) for a sweep. A run of Client.train() must be"
        " started again"
    )
