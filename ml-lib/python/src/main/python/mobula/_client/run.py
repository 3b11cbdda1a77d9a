"""The requests to the control API behind the methods of `Run`."""

import contextlib
import json
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any, Literal, NamedTuple

from mobula import _jupyter
from mobula._client.api import SERVER_IS_AWAY, WAIT_MILLIS, Api, path_of
from mobula._client.sweeps import SweepCalls
from mobula._client.values import read_result, read_trial
from mobula._errors import MobulaError, RunFailed
from mobula._values.plain import to_json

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


class RunOverHttp(SweepCalls):
    def __init__(self, api: Api, id: str, *, allow_pickle: bool) -> None:
        self.id = id
        self._api = api
        self._path = path_of("runs", id)
        self._allow_pickle = allow_pickle
        self._watch_offset = 0

    def html(self) -> str:
        return self._html(self._progress())

    def state(self) -> Any:
        return self._api.get(self._path)["run"]["state"]

    def steps(self) -> list[dict[str, Any]]:
        return list(self._api.pages(f"{self._path}/steps", limit=1000))

    def result(self, timeout: float | None = None) -> Any:
        with self._waiting():
            run = self._await_success(timeout)
        result = read_result(self._api, self.id, None, self._allow_pickle)
        if result is None and (parent := run.get("parent")):  # no error, because a program may only want to wait
            print(
                f"mobula: {self.id} has no result of its own, because a step of the run {parent} has started it."
                f" Use result() or step_result(…) of client.run({parent!r}, allow_pickle=True)",
                file=sys.stderr,
            )
        return result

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
        return read_result(self._api, self.id, path, self._allow_pickle)

    def logs(self, *, follow: bool, step: str | None) -> Iterator[LogEntry]:
        for entries in self._log_parts(step, WAIT_MILLIS if follow else 0):
            yield from entries

    def show_until_end(self) -> None:
        output = _jupyter.new_output()
        shown: set[str] = set()
        shown_at = 0.0
        last_failure = None
        for entries in self._log_parts(None, _WATCH_MILLIS, self._watch_offset):
            for entry in entries:
                lines = entry.text.splitlines()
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

    def signal(self, name: str, payload: object, *, id: str | None) -> None:
        payload = to_json(payload, "The payload")
        self._api.change(
            "POST", f"{self._path}/signal", {"name": name, "payload": payload} | ({"id": id} if id else {})
        )

    def cancel(self) -> None:
        self._api.change("POST", f"{self._path}/cancel")

    def retry(self, from_step: str | None) -> None:
        self._api.change("POST", f"{self._path}/retry", None, **{"from": from_step})

    @contextlib.contextmanager
    def retrying(self) -> Iterator[None]:
        """Lets `show_until_end` begin at the output of the retry that this context makes."""
        offset, has_more = 0, True
        with contextlib.suppress(MobulaError):  # the retry itself reports a wrong id, with its own remedy
            while has_more:
                part = self._api.get(f"{self._path}/logs", offset=offset)
                offset, has_more = part.get("nextOffset", offset), part.get("more", False)
        yield
        self._watch_offset = offset

    def trials(self) -> list[dict[str, Any]]:
        sweep = self._newest("sweeps")
        return _jupyter.Trials(map(read_trial, self._api.pages(f"{sweep}/trials", limit=1000)), self._api.url + sweep)

    def curves(self) -> dict[str, dict[int, float]]:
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
                parts.append(_jupyter.Progress(child["run"]["id"], text, done, total))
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
            remedy = f"Restore the code, or run the step again with from_step={step!r} in retry()"
        cause = failure.get("message", details["run"].get("note", ""))
        return RunFailed(code, f"Run {self.id} has failed{f' in step {step}' if step else ''}: {cause}\n{remedy}", step)


def _retry_advice(details: dict[str, Any]) -> str:
    if "retry" not in details["actions"]:  # the cluster does not have the run's code
        parent = details["run"].get("parent")
        return f"Retry the run {parent}, which has started it" if parent else "Start its program again"
    return "Run.retry() continues it with the same code, and mobula.retry() or Client.retry() with changed code"
