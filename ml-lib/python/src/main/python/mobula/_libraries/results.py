"""The results of a sweep, and their forms for pandas and Optuna."""

import copy
import functools
import math
import os
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from mobula._errors import MobulaError
from mobula._remote.program import current
from mobula._values import choices, pickles

if TYPE_CHECKING:
    import optuna


class TrialResult:
    """One trial of a sweep that has ended."""

    def __init__(self, sweep: str, number: int, fields: Mapping[str, Any]) -> None:
        self.number = number
        self.id: str = fields["id"]
        """The name in tables, such as `trial-07`."""
        self.status: str = fields["status"]
        """Such as `COMPLETED`, `STOPPED` or `FAILED`."""
        self.config = choices.restored(fields["config"])
        self.reports: list[dict[str, Any]] = fields["reports"]
        self.metrics = self.reports[-1] if self.reports else {}
        """The last report."""
        self.value: float | None = fields.get("value")
        """The objective in the last report. None if the trial cannot be the best, as after a failure."""
        self.attempts: int = fields["attempts"]
        self.seconds: float = fields["nanos"] / 1e9
        """The running time, without waits."""
        self.cause: str | None = fields["cause"] or None
        """The reason of a failure or a cancel."""
        self._sweep, self._files = sweep, fields["files"]
        self._domains = fields["domains"]
        self._folder = fields.get("folder")
        self._pickle = bytearray(fields["pickle"]) if "pickle" in fields else None
        self._earlier_report: int | None = fields.get("earlier")

    @property
    def checkpoint(self) -> Any:
        """The checkpoint of `value`, which only the best trials keep, or None. Pass a folder to `copy_checkpoint`.

        Raises LookupError if the trial has saved only an earlier model, which `value` does not describe.
        """
        if self._earlier_report is not None:
            raise LookupError(
                f"{self.id} has its value from report {len(self.reports)}, but its checkpoint from report"
                f" {self._earlier_report}. Pass a checkpoint with the last report or the result, or call"
                " trial.add_checkpoint. `earlier_checkpoint` gives the earlier one"
            )
        return self._saved

    @property
    def earlier_checkpoint(self) -> Any:
        """The last checkpoint if `value` does not describe it, because later reports had none. Otherwise None."""
        return None if self._earlier_report is None else self._saved

    def _with_value(self, value: float) -> "TrialResult":
        if value == self.value:
            return self
        other = copy.copy(self)
        other.value = value
        return other

    @functools.cached_property
    def _saved(self) -> Any:
        return self._folder if self._pickle is None else pickles.load(memoryview(self._pickle))

    def copy_files(self, folder: str | os.PathLike[str]) -> list[Path]:
        """Copies the files that the trial has written into a folder, and returns their paths.

        They lie there as they did in the project. A file with other contents is first renamed to `NAME.~1~`.
        """
        top = os.path.abspath(folder)
        copied = current().ask("library", "trial_files", self._sweep, list(self._files), top) if self._files else []
        return sorted(Path(folder, os.path.relpath(file, top)) for file in copied)

    def __repr__(self) -> str:
        return f"TrialResult({self.id!r}, {self.status}, config={self.config}, metrics={self.metrics})"


class SweepResults:
    """The result of `sweep`."""

    def __init__(self, fields: Mapping[str, Any], maximizes: bool, objective: str) -> None:
        self.id: str = fields["id"]
        """The id of the run, for `mobula runs` and the dashboard."""
        self.trials = [TrialResult(self.id, number, one) for number, one in enumerate(fields["trials"])]
        """All trials, in the order of their numbers."""
        self._best = [one._with_value(fields["best"][one.id]) for one in self.trials if one.id in fields["best"]]
        self._space, self._maximizes, self._objective = fields["space"], maximizes, objective

    @property
    def best(self) -> TrialResult:
        """The trial with the best value in its last report. One that was cut short comes after those that were not.

        With `repeats`, it is the best trial of the configuration with the best mean, and its `value` is that mean.
        """
        if not self._best:
            raise MobulaError(
                "SWEEP_EMPTY", f"No trial of {self.id} has a result. See the status and cause of `trials`"
            )
        return self._best[0]

    def __repr__(self) -> str:
        return f"SweepResults({self.id!r}, {len(self.trials)} trials{''.join(f', best={one}' for one in self._best)})"

    def copy_files(self, folder: str | os.PathLike[str]) -> list[Path]:
        """Copies the files that the trials have written into folders such as `folder/trial-07`."""
        return [file for one in self.trials for file in one.copy_files(Path(folder, one.id))]

    def to_dataframe(self) -> Any:
        """A `pandas.DataFrame` with a row for each trial, and columns such as `config.rate` and `metrics.loss`."""
        import pandas

        rows = [
            {"status": one.status, "value": one.value}
            | {f"config.{name}": value for name, value in one.config.items()}
            | {f"metrics.{name}": value for name, value in one.metrics.items()}
            | {"iterations": len(one.reports), "seconds": one.seconds, "cause": one.cause}
            for one in self.trials
        ]
        frame = pandas.DataFrame(rows, index=pandas.Index([one.id for one in self.trials], name="trial"))
        for name in {name for one in self.trials for name, value in one.config.items() if value is None}:
            values = [one.config.get(name, math.nan) for one in self.trials]  # pandas would turn [3, None] into floats
            frame[f"config.{name}"] = pandas.Series(values, frame.index, dtype=object)
        return frame

    def to_optuna(self) -> "optuna.Study":
        """A study in memory, for Optuna's plots. Its steps are the numbers of the reports, from 0."""
        import optuna

        from mobula._libraries.optuna_forms import frozen_trial

        study = optuna.create_study(study_name=self.id, direction="maximize" if self._maximizes else "minimize")
        study.add_trials(frozen_trial(one, self._space, self._objective) for one in self.trials)
        return study
