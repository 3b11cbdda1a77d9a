"""`Run`, and its calls to the JVM beside this process. `RunQuestions` answers them in Java."""

import contextlib
import os
import uuid
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, Generic, Literal, TypeVar

from mobula._errors import MobulaError, RunFailed
from mobula._protocol.messages import Held
from mobula._protocol.refusals import in_python_words
from mobula._remote import program
from mobula._remote.refs import nanoseconds
from mobula._values.plain import to_json
from mobula._values.values import data

if TYPE_CHECKING:
    from mobula._client.run import LogEntry, RunOverHttp
    from mobula._client.sweeps import AskedTrial, Metrics
    from mobula._libraries.script import Script

R = TypeVar("R")

State = Literal["running", "paused", "cancelling", "succeeded", "failed", "cancelled"]


class RunCalls:
    """The methods that the runs of a program and those of a test kit share."""

    def __init__(self, ask: Callable[..., Any], id: str) -> None:
        self.id = id
        self._ask = ask

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.id!r})"

    def state(self) -> State:
        state: State = self._ask("state", self.id)
        return state

    def steps(self) -> list[dict[str, Any]]:
        """The steps that have begun, each with `path`, `state` and `attempts`."""
        return list(self._ask("steps", self.id))

    def signal(self, name: str, payload: object = True, *, id: str | None = None) -> None:
        """Sends JSON, also before the run waits for it. A signal with the name and id of an earlier one is ignored."""
        self._ask("signal", self.id, name, data(to_json(payload, "The payload")), id or str(uuid.uuid4()))

    def cancel(self) -> None:
        self._ask("cancel", self.id)


class OwnRun(RunCalls):
    """A run that this program has started or retried."""

    def __init__(self, id: str, run: Held, script: "Script") -> None:
        super().__init__(lambda question, _id, *more: run.connection.ask("library", "run", question, run, *more), id)
        self._script = script  # a retry saves its values

    def result(self, timeout: float | None) -> Any:
        with program.current().waiting():
            end = self._ask("result", self.id, nanoseconds(timeout))
        if end.get("code") == "RUN_NOT_ENDED":
            raise TimeoutError(end["why"])
        if "value" not in end:
            raise RunFailed(end["code"], in_python_words(end["why"]), end["step"] or None)
        return end["value"]

    def retry(self, from_step: str | None) -> None:
        self._ask("retry", self.id, from_step)


class Run(Generic[R]):
    """One execution of a workflow, a sweep or a training run.

    A cluster goes on with it when this program ends. An embedded run then waits for `start_once`. The methods from
    `step_result` on ask the control API, so they need a cluster.
    """

    def __init__(self, id: str, own: OwnRun | None = None, http: "RunOverHttp | None" = None) -> None:
        self.id = id
        self._own, self._http = own, http

    def __repr__(self) -> str:
        return f"Run({self.id!r})"

    def _repr_html_(self) -> str | None:
        return self._http.html() if self._http else None

    def state(self) -> State:
        state: State = self._calls().state()
        return state

    def steps(self) -> list[dict[str, Any]]:
        """The steps that have begun, each with `path`, `state` and `attempts`."""
        return self._calls().steps()

    def result(self, timeout: float | None = None) -> R:
        """Waits for the end. Raises RunFailed, or TimeoutError after this many seconds; the run then continues."""
        result: R = self._calls().result(timeout)
        return result

    def watch(self) -> R:
        """Like `result`. On a cluster, it shows the progress and the output of the steps. A notebook gets bars."""
        if self._http or program.selection():
            self._over_http().show_until_end()
        return self.result()

    def signal(self, name: str, payload: object = True, *, id: str | None = None) -> None:
        """Sends JSON, also before the run waits for it. A signal with the name and id of an earlier one is ignored."""
        self._calls().signal(name, payload, id=id)

    def cancel(self) -> None:
        """Interrupts the running tasks, and starts no more."""
        self._calls().cancel()

    def retry(self, *, from_step: str | None = None) -> None:
        """Continues an ended run. Finished steps keep their results, except `from_step` and those after it.

        It uses the code of the call that has returned it, or else the run's own. `mobula.retry` takes other code.
        """
        with self._http.retrying() if self._http else contextlib.nullcontext():
            self._calls().retry(from_step)

    def step_result(self, path: str) -> Any:
        """The result of a step that has succeeded, such as `score[2]/score`."""
        return self._over_http().step_result(path)

    def logs(self, *, follow: bool = False, step: str | None = None) -> "Iterator[LogEntry]":
        """The output and the exceptions of the steps so far, or with `follow` until the run's end."""
        return self._over_http().logs(follow=follow, step=step)

    def trials(self) -> list[dict[str, Any]]:
        """The trials of the run's newest sweep, the best first, each with `config`, `metrics` and `status`."""
        return self._over_http().trials()

    def curves(self) -> dict[str, dict[int, float]]:
        """For each metric of the newest training run, its mean over the ranks by step; at most 2,000 points."""
        return self._over_http().curves()

    def add_trial(self, config: Mapping[str, object]) -> str:
        """Gives the running sweep one more trial, which starts ahead of those that wait. Returns its id."""
        return self._over_http().add_trial(config)

    def ask(self) -> "AskedTrial | None":
        """Starts the next trial of a sweep without a function. None if no trial is left."""
        return self._over_http().ask()

    def tell(
        self,
        trial: "AskedTrial | int",
        value: "Metrics | None" = None,
        *,
        state: Literal["pruned", "failed"] | None = None,
    ) -> None:
        """Ends a trial of `ask` with its result, or else with a state."""
        self._over_http().tell(trial, value, state)

    def copy_checkpoint(self, checkpoint: Mapping[str, Any], folder: str | os.PathLike[str]) -> Path:
        """Downloads a sweep's checkpoint that is a folder into a new or empty folder, and returns its path.

        The disk needs room for twice the size of the checkpoint.
        """
        return self._over_http().copy_checkpoint(checkpoint, folder)

    def _calls(self) -> "OwnRun | RunOverHttp":
        return self._own or self._over_http()

    def _over_http(self) -> "RunOverHttp":
        if self._http is None:
            from mobula._client import cluster, run  # slow to import

            if (selection := program.selection()) is None:
                raise MobulaError(
                    "NO_CLUSTER",
                    f"This call needs the control API of a cluster, and {self.id} runs embedded. Start a cluster with"
                    f" `mobula cluster up`, or read the run with `mobula runs show {self.id} --local`",
                )
            self._http = run.RunOverHttp(cluster.find(selection, may_start=False), self.id, allow_pickle=True)
        return self._http
