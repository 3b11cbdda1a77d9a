"""The argument `trial` of a function that a sweep runs."""

from __future__ import annotations

import functools
import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, SupportsFloat

from mobula._protocol import connection
from mobula._protocol.caller import ask
from mobula._suggestions import Suggestions
from mobula._values import models, rank_states
from mobula._values.metrics import plain_metrics
from mobula._values.values import pickled


class TrialStopped(BaseException):
    """Raised by `Trial.report` to end the function early. Not an `Exception`, so that it is not caught by mistake."""


class TrialPruned(Exception):
    """Raise it to give a trial up, which is no failure. `optuna.TrialPruned` has the same effect."""


class Trial(Suggestions):
    """Connects `train(config, trial)` or `objective(trial)` with its sweep."""

    def __init__(
        self,
        id: str,
        attempt: int,
        repeat: int,
        iteration: int,
        *,
        number: int = 0,
        objective: str = "value",
        rank: int = 0,
        size: int = 1,
    ) -> None:
        self.id = id
        """The name in tables, such as `trial-07`."""
        self.number = number
        """The number in its sweep, from 0."""
        self.attempt = attempt
        """Counts from 1, and grows after each failure."""
        self.repeat = repeat
        """The number among the repeats of this configuration, from 0."""
        self.rank = rank
        """The number of this worker, from 0."""
        self.size = size
        """The number of the trial's workers."""
        self.params = {}
        self.user_attrs: dict[str, object] = {}
        """The values of `set_user_attr`."""
        self._attr_metrics: dict[str, object] = {}
        self._iteration = iteration
        self._objective = objective
        self._stop_reason: str | None = None

    @property
    def iteration(self) -> int:
        """The number of the next iteration, from 0. Start the loop here: the trial may continue from a checkpoint."""
        return self._iteration

    @functools.cached_property
    def checkpoint(self) -> Any:
        """A writable copy of the state from which this call should continue, or None. A folder comes as its `Path`."""
        saved = ask("checkpoint")
        return Path(saved["folder"]) if "folder" in saved else saved.get("value")

    def report(
        self,
        metrics: Mapping[str, object] | SupportsFloat | None = None,
        step: Any = None,
        /,
        *,
        checkpoint: Any = None,
        **more: object,
    ) -> None:
        """Reports one iteration, with its checkpoint if there is one. Raises `TrialStopped` if the trial must end.

        Optuna's form `report(value, step)` gives the value of the objective. It raises `TrialStopped` only if
        `should_prune` was true before.
        """
        if metrics is None or isinstance(metrics, Mapping):
            if step is not None:
                raise TypeError("A step belongs to a single value. Pass a checkpoint as checkpoint=…")
            self._send("report", metrics or {}, more, checkpoint)
            self._raise_if_stopped()
            return
        step = more.pop("step", None) if step is None else step
        if step is None:
            raise TypeError("Metrics need names, as in trial.report(accuracy=0.9), or a step, as in report(0.9, epoch)")
        self._advance_to(step)
        self._send("report", {self._objective: float(metrics)}, more, checkpoint)

    def should_checkpoint(self) -> bool:
        """Whether the next report should have a checkpoint, because a node of the cluster is going away."""
        return bool(ask("should_checkpoint"))

    def should_prune(self) -> bool:
        """Whether the sweep has ended this trial at its last report. If so, raise `TrialPruned`."""
        return self._stop_reason is not None

    def set_user_attr(self, key: str, value: object) -> None:
        """Adds a metric to all later reports, and to the result. A list or an array is reported as JSON text."""
        self._attr_metrics.update(plain_metrics({key: _with_lists_as_text(value)}))
        self.user_attrs[key] = value

    def add_checkpoint(self, checkpoint: Any) -> None:
        """Saves the state of the last report. It also works after that report has raised `TrialStopped`."""
        if self.rank > 0:
            raise ValueError(
                f"Rank {self.rank} cannot add a checkpoint, because only that of rank 0 is saved."
                " Gather the whole state in rank 0, and call add_checkpoint only there"
            )
        if (reason := ask("add_checkpoint", _saved(checkpoint))) is not None:
            raise TrialStopped(reason)

    def _send(self, kind: str, metrics: Mapping[str, object], more: Mapping[str, object], checkpoint: Any) -> None:
        self._raise_if_stopped()
        merged: dict[str, object] = {}
        for part in (metrics, more, self._attr_metrics):
            for twice in merged.keys() & part.keys():
                if plain_metrics({twice: merged[twice]}) != plain_metrics({twice: part[twice]}):
                    raise ValueError(f"The report has the metric {twice!r} twice")
            merged.update(part)
        if self.size > 1 and checkpoint is not None:
            is_folder = isinstance(checkpoint, os.PathLike)
            ask("checksum", rank_states.of_folder(checkpoint) if is_folder else rank_states.checksum(checkpoint))
        state = [] if checkpoint is None or self.rank > 0 else [_saved(checkpoint)]
        self._stop_reason = ask(kind, plain_metrics(merged), *state)
        self._iteration += 1

    def _raise_if_stopped(self) -> None:
        if self._stop_reason is not None:
            raise TrialStopped(self._stop_reason)

    def _suggest(self, name: str, domain: Mapping[str, object]) -> Mapping[str, Any]:
        answer: str | Mapping[str, Any] = ask("suggest", name, domain)
        if isinstance(answer, str):
            raise TrialStopped(answer)
        return answer


def copy_checkpoint(checkpoint: Mapping[str, Any], folder: str | os.PathLike[str]) -> Path:
    """Copies a sweep's checkpoint that is a folder into a new or empty folder, and returns its path.

    After `connect()`, a program calls `Run.copy_checkpoint` instead.
    """
    address = _address_of(checkpoint)
    if connection.active is None:
        raise RuntimeError("This process has no connection. After connect(), call Run.copy_checkpoint")
    return Path(connection.active.ask("copy_checkpoint", *address, os.path.abspath(folder)))


def _address_of(checkpoint: Any) -> tuple[str, int, str]:
    if not models.is_folder_address(checkpoint):
        raise TypeError(f"The checkpoint is no folder, but a {type(checkpoint).__name__}. Use it as it is")
    return checkpoint["sweep"], checkpoint["trial"], checkpoint["hash"]


def _with_lists_as_text(value: Any) -> object:
    if isinstance(value, Mapping):
        return {key: _with_lists_as_text(item) for key, item in value.items()}
    if isinstance(value, list | tuple) or getattr(value, "ndim", 0) > 0:
        return json.dumps(value, ensure_ascii=False, default=_array_as_list)
    return value


def _array_as_list(value: Any) -> object:
    if not hasattr(value, "tolist") or getattr(getattr(value, "dtype", None), "kind", "") in ("m", "M"):
        raise TypeError(f"set_user_attr cannot write this {type(value).__name__} as JSON. Pass numbers or texts")
    return value.tolist()


def _saved(checkpoint: Any) -> Any:
    if not isinstance(checkpoint, os.PathLike):
        return pickled(checkpoint)
    if not os.path.isdir(checkpoint):
        raise TypeError(f"The checkpoint {checkpoint} is no folder. Pass the model, or a folder with its files")
    return os.path.abspath(checkpoint)
