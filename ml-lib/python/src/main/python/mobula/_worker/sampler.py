"""The role of a worker that lets a sampler of Optuna choose the parameters of a sweep.

The sweep's log is the only stored state. A new process repeats the choices of all earlier trials, which restores the
sampler's random numbers and its notes in the study.
"""

import base64
import pickle
from typing import Any, cast

import optuna

from mobula._libraries.optuna_forms import choices_of, distribution_of
from mobula._values import choices
from mobula._worker.targets import resolve

Facts = dict[str, Any]
"""The state of one trial, as `OptunaSampler` writes it in Java."""


def unpickled(text: str) -> Any:
    """The sampler that a program has passed as an object."""
    return pickle.loads(base64.b64decode(text))


class Study:
    """Mirrors the trials of a sweep. Each method first gets those that have changed, in the order of their numbers."""

    def __init__(self, target: str, keywords: dict[str, Any], maximizes: list[bool]) -> None:
        sampler = resolve(target)(**keywords)
        if not isinstance(sampler, optuna.samplers.BaseSampler):
            raise TypeError(f"The sampler is a {type(sampler).__name__}. Use one of optuna.samplers")
        optuna.logging.set_verbosity(optuna.logging.WARNING)
        self._sampler = _Replaying(sampler)
        self._signs = [1 if up else -1 for up in maximizes]
        self._study = optuna.create_study(
            sampler=cast(Any, self._sampler), directions=["maximize" if up else "minimize" for up in maximizes]
        )
        # A grid calls `stop` at its end, which Optuna allows only within `optimize`.
        self._study.stop = self._stop  # type: ignore[method-assign]
        self._is_stopped = False
        self._running: dict[int, optuna.Trial] = {}

    def points(self, changed: list[Facts]) -> int | bool:
        """The size of a grid. For any other sampler, whether it ends by itself when it has tried all combinations."""
        self._update(changed)
        if isinstance(self._sampler.original, optuna.samplers.GridSampler):
            return len(self._sampler.original._all_grids)
        return isinstance(self._sampler.original, optuna.samplers.BruteForceSampler)

    def is_exhausted(self, changed: list[Facts]) -> bool:
        self._update(changed)
        return self._is_stopped

    def choose(self, changed: list[Facts], number: int, name: str, domain: dict[str, Any]) -> dict[str, Any]:
        self._update(changed)
        try:
            value = _suggest(self._running[number], name, domain)
        except ValueError as refusal:
            return {"refusal": str(refusal)}
        if "choice" not in domain:
            return {"number": float(value)}
        equal = [(type(one) is not type(value), index) for index, one in enumerate(choices_of(domain)) if one == value]
        return {"index": min(equal)[1]}  # 1, 1.0 and True are equal, so the type decides among them

    def _stop(self) -> None:
        self._is_stopped = True

    def _update(self, changed: list[Facts]) -> None:
        for facts in changed:
            if facts["number"] not in self._running:
                if facts["fixed"]:
                    self._study.enqueue_trial(choices.restored(facts["fixed"]))
                self._running[facts["number"]] = self._study.ask()
            trial = self._running[facts["number"]]
            self._sampler.recorded = choices.restored(facts["config"])
            for name, domain in facts["domains"].items():
                _suggest(trial, name, domain)
            self._sampler.recorded = {}
            if facts["state"] != "RUNNING":
                self._end(self._running.pop(facts["number"]), facts)

    def _end(self, trial: optuna.Trial, facts: Facts) -> None:
        if len(self._signs) == 1:
            for step, score in enumerate(facts["curve"]):
                trial.report(self._signs[0] * score, step)
        values = [sign * score for sign, score in zip(self._signs, facts["scores"], strict=False)]
        if isinstance(self._sampler.original, optuna.samplers.BruteForceSampler):
            self._is_stopped = False  # it judges anew, because this trial may have found further combinations
        self._study.tell(trial, values or None, optuna.trial.TrialState[facts["state"]])


class _Replaying:
    """Lets a sampler choose, but keeps the recorded values. They differ if trials have run at the same time."""

    def __init__(self, sampler: optuna.samplers.BaseSampler) -> None:
        self.original = sampler
        self.recorded: dict[str, Any] = {}

    def __getattr__(self, name: str) -> Any:
        return getattr(self.original, name)

    def sample_relative(self, study: Any, trial: Any, space: Any) -> dict[str, Any]:
        chosen = self.original.sample_relative(study, trial, space)
        return {name: self.recorded.get(name, value) for name, value in chosen.items()}

    def sample_independent(self, study: Any, trial: Any, name: str, distribution: Any) -> Any:
        return self.recorded.get(name, self.original.sample_independent(study, trial, name, distribution))


def _suggest(trial: optuna.Trial, name: str, domain: dict[str, Any]) -> Any:
    match found := distribution_of(domain):
        case optuna.distributions.IntDistribution():
            return trial.suggest_int(name, found.low, found.high, step=found.step, log=found.log)
        case optuna.distributions.FloatDistribution():
            return trial.suggest_float(name, found.low, found.high, step=found.step, log=found.log)
    return trial.suggest_categorical(name, choices_of(domain))
