"""The argument `trial` of a function that a sweep runs."""

from __future__ import annotations

import functools
import os
from collections.abc import Mapping
from typing import Any

from mobula._worker import ask, pickled
from mobula._worker.metrics import plain_metrics


class TrialStopped(BaseException):
    """Raised by `Trial.report` to end the function early. Not an `Exception`, so that it is not caught by mistake."""


class Trial:
    """Connects `train(config, trial)` with its sweep."""

    def __init__(self, id: str, attempt: int, repeat: int, iteration: int) -> None:
        self.id = id
        """The name in tables, such as `trial-07`."""
        self.attempt = attempt
        """Counts from 1, and grows after each failure."""
        self.repeat = repeat
        """The number among the repeats of this configuration, from 0."""
        self._iteration = iteration

    @property
    def iteration(self) -> int:
        """The number of the next iteration, from 0. Start the loop here: the trial may continue from a checkpoint."""
        return self._iteration

    @functools.cached_property
    def checkpoint(self) -> Any:
        """A writable copy of the state from which this call should continue, or None."""
        return ask("checkpoint")

    def report(self, metrics: Mapping[str, object] | None = None, /, *, checkpoint: Any = None, **more: object) -> None:
        """Reports one iteration, with its checkpoint if there is one. Raises `TrialStopped` if the trial must end."""
        if metrics is not None and not isinstance(metrics, Mapping):
            raise TypeError("Metrics need names, as in trial.report(accuracy=0.9)")
        for twice in more.keys() & (metrics or {}).keys():
            raise ValueError(f"The report has the metric {twice!r} twice")
        state = [] if checkpoint is None else [_saved(checkpoint)]
        reason = ask("report", plain_metrics({**(metrics or {}), **more}), *state)
        self._iteration += 1
        if reason is not None:
            raise TrialStopped(reason)

    def add_checkpoint(self, checkpoint: Any) -> None:
        """Saves the state of the last report. It also works after that report has raised `TrialStopped`."""
        if (reason := ask("add_checkpoint", _saved(checkpoint))) is not None:
            raise TrialStopped(reason)


def _saved(checkpoint: Any) -> Any:
    if isinstance(checkpoint, os.PathLike):
        raise TypeError("A checkpoint cannot be a path, because its files would not be saved. Pass the model or bytes")
    return pickled(checkpoint)
