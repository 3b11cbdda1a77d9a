"""The calls that steer a running sweep, and that fetch a checkpoint which is a folder."""

import abc
import json
import math
import os
import tempfile
import time
import zipfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any, SupportsFloat

from mobula._client.api import Api, path_of
from mobula._errors import MobulaError
from mobula._suggestions import Suggestions
from mobula._values import choices
from mobula._values.metrics import plain_metrics
from mobula.tuning import _address_of

Metrics = SupportsFloat | Mapping[str, object]
"""The value of the objective, or all metrics by their names."""

_POLL_SECONDS = 0.1


class AskedTrial(Suggestions):
    """A trial that your own program computes, from `Run.ask`. If the sweep has a space, `params` has its values."""

    def __init__(self, api: Api, sweep: str, state: Mapping[str, Any]) -> None:
        self.id: str = state["id"]
        """The name in tables, such as `trial-07`."""
        self.number: int = state["number"]
        """The number by which any process can tell the result."""
        self.params = choices.restored(state["config"])
        self._api, self._sweep = api, sweep
        self._has_ended = False

    def report(self, value: Metrics, step: int) -> None:
        """Reports one iteration to the scheduler."""
        self._advance_to(step)
        self._has_ended = _send(self._api, self._sweep, "report", trial=self.number, metrics=_json(value))["ended"]

    def should_prune(self) -> bool:
        """Whether the sweep has ended this trial at its last report."""
        return self._has_ended

    def _suggest(self, name: str, domain: Mapping[str, object]) -> Mapping[str, Any]:
        return dict(_send(self._api, self._sweep, "suggest", trial=self.number, name=name, domain=domain)["config"])


class SweepCalls(abc.ABC):
    """Steers the newest sweep of a run. A call that changes the sweep returns when the change is on disk."""

    _api: Api

    @abc.abstractmethod
    def state(self) -> str: ...

    @abc.abstractmethod
    def result(self, timeout: float | None = None) -> Any: ...

    @abc.abstractmethod
    def _newest(self, kind: str) -> str: ...

    def add_trial(self, config: Mapping[str, object]) -> str:
        values = {name: choices.written(value, f"config[{name!r}]") for name, value in config.items()}
        return str(_send(self._api, self._sweep(), "add", config=values)["id"])

    def ask(self) -> AskedTrial | None:
        sweep = self._sweep()
        state = _send(self._api, sweep, "ask")
        return None if state is None else AskedTrial(self._api, sweep, state)

    def tell(self, trial: AskedTrial | int, value: Metrics | None, state: str | None) -> None:
        if state not in (("pruned", "failed") if value is None else (None,)):
            raise ValueError("tell needs either a value, or the state 'pruned' or 'failed'")
        sweep, number = (trial._sweep, trial.number) if isinstance(trial, AskedTrial) else (self._sweep(), trial)
        if value is not None:
            _send(self._api, sweep, "tell", trial=number, metrics=_json(value))
        elif state == "failed":
            _send(self._api, sweep, "fail", trial=number, cause="its program has told a failure")
        elif not (isinstance(trial, AskedTrial) and trial.should_prune()):
            _send(self._api, sweep, "prune", trial=number)

    def copy_checkpoint(self, checkpoint: Mapping[str, Any], folder: str | os.PathLike[str]) -> Path:
        sweep, trial, digest = _address_of(checkpoint)
        target = Path(folder).absolute()
        target.mkdir(parents=True, exist_ok=True)
        if any(target.iterdir()):
            raise FileExistsError(f"{target} is not empty. Give an empty or a new folder")
        with tempfile.TemporaryFile(dir=target) as file:  # the system's folder for such files may be small
            for part in range(checkpoint["parts"]):
                file.write(
                    self._api.download(path_of("sweeps", sweep, "checkpoint"), trial=trial, hash=digest, part=part)[1]
                )
            with zipfile.ZipFile(file) as archive:
                archive.extractall(target)
        return target

    def _sweep(self) -> str:
        """Waits until a step has started the sweep, and returns its path."""
        while True:
            state = self.state()
            if state == "failed":
                self.result()  # raises the cause
            try:
                return self._newest("sweeps")
            except MobulaError as error:
                if error.code != "NOT_FOUND" or state != "running":
                    raise
            time.sleep(_POLL_SECONDS)


def _send(api: Api, sweep: str, action: str, **fields: object) -> Any:
    return api.change("POST", f"{sweep}/requests", {"action": action, **fields}).get("trial")


def _json(metrics: Metrics) -> object:
    if isinstance(metrics, Mapping):
        return {name: _json(one) if isinstance(one, float) else one for name, one in plain_metrics(metrics).items()}
    number = float(metrics)
    return number if math.isfinite(number) else json.dumps(number)  # JSON has NaN only as a text
