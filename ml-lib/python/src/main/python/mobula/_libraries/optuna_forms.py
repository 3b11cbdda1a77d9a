"""Converts the domains and the trials of a sweep to Optuna's classes."""

import datetime
import math
from collections.abc import Mapping
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from optuna.distributions import BaseDistribution, CategoricalDistribution, FloatDistribution, IntDistribution
from optuna.trial import FrozenTrial, TrialState, create_trial

from mobula._values import choices

if TYPE_CHECKING:
    from mobula._libraries.results import TrialResult

_STATES = {"COMPLETED": TrialState.COMPLETE, "STOPPED": TrialState.PRUNED, "CANCELLED": TrialState.PRUNED}


def frozen_trial(trial: "TrialResult", space: Mapping[str, Any], objective: str) -> FrozenTrial:
    """The space is empty if the trial has suggested its parameters. Its last report is then its returned result."""
    state = _STATES.get(trial.status, TrialState.FAIL)
    curve = [float(report[objective]) for report in trial.reports if report.get(objective) is not None]
    is_returned = not space and state == TrialState.COMPLETE
    frozen = create_trial(
        state=state,
        value=curve[-1] if curve and state != TrialState.FAIL else None,
        params=trial.config,
        distributions={name: distribution_of((space or trial._domains)[name]) for name in trial.config},
        intermediate_values=dict(enumerate(curve[:-1] if is_returned else curve)),
        user_attrs={name: value for name, value in trial.metrics.items() if name != objective},
    )
    frozen.datetime_complete = datetime.datetime.now()
    frozen.datetime_start = frozen.datetime_complete - datetime.timedelta(seconds=trial.seconds)
    return frozen


def distribution_of(domain: dict[str, Any]) -> BaseDistribution:
    match domain:
        case {"range": [low, high], "step": step}:
            return IntDistribution(low, high, step=step)
        case {"log-range": [low, high]}:
            return IntDistribution(low, high, log=True)
        case {"uniform": [low, high], "points": points}:
            return FloatDistribution(low, high, step=_step(low, high, points))
        case {"uniform": [low, high]} | {"log-uniform": [low, high]}:
            return FloatDistribution(low, high, log="log-uniform" in domain)
    return CategoricalDistribution(choices_of(domain))


def _step(low: float, high: float, points: int) -> float:
    """Never rounds up, because Optuna would then drop the last point."""
    exact = (Decimal(str(high)) - Decimal(str(low))) / (points - 1)
    return float(exact) if Decimal(str(float(exact))) <= exact else math.nextafter(float(exact), 0)


def choices_of(domain: dict[str, Any]) -> list[Any]:
    return [choices.restored({"choice": one})["choice"] for one in domain["choice"]]
