"""The methods by which a trial asks for its parameters. They have the names and arguments of Optuna's."""

import abc
import operator
from collections.abc import Mapping, Sequence
from typing import Any, TypeVar

from mobula._values import choices as literals

T = TypeVar("T")


class Suggestions(abc.ABC):
    """A trial always gets the same value for a name, also after a crash."""

    params: dict[str, Any]
    """The parameters that the trial has so far."""

    _last_step = -1

    def suggest_float(
        self, name: str, low: float, high: float, *, step: float | None = None, log: bool = False
    ) -> float:
        """A number from `low` to `high`. With `step`, it is `low` plus a multiple of the step."""
        low, high = float(low), float(high)
        if step is None or low >= high:
            return float(self._value(name, {"log-uniform" if log else "uniform": [low, high]}))
        if log or step <= 0:
            raise ValueError(f"The step of {name} must be positive, and cannot be combined with log=True")
        from decimal import Decimal  # slow to import. With floats, 0.3 // 0.1 would be 2

        first, last, distance = (Decimal(str(float(number))) for number in (low, high, step))
        steps = int((last - first) // distance)
        points = {"points": steps + 1} if steps else {}
        return float(self._value(name, {"uniform": [low, float(first + steps * distance)], **points}))

    def suggest_int(self, name: str, low: int, high: int, *, step: int = 1, log: bool = False) -> int:
        """A whole number from `low` to `high`, with both ends."""
        if log and step != 1:
            raise ValueError(f"The step of {name} cannot be combined with log=True")
        ends = [float(low), float(high)]  # so that 1e3 works, and the sweep refuses 2.5
        return int(self._value(name, {"log-range": ends} if log else {"range": ends, "step": operator.index(step)}))

    def suggest_categorical(self, name: str, choices: Sequence[T]) -> T:
        """One of the choices, which must be literals of Python."""
        value: T = self._value(name, {"choice": [literals.written(one, f"A choice of {name}") for one in choices]})
        return value

    def _advance_to(self, step: int) -> None:
        """Checks the step of a report. Schedulers count reports, so a repeated step would shift their comparisons."""
        if step <= self._last_step:
            raise ValueError(f"The report has the step {step}. Steps must grow, and must not be negative")
        self._last_step = step

    def _value(self, name: str, domain: Mapping[str, object]) -> Any:
        self.params.update(literals.restored(self._suggest(name, domain)))
        return self.params[name]

    @abc.abstractmethod
    def _suggest(self, name: str, domain: Mapping[str, object]) -> Mapping[str, Any]:
        """Asks the sweep, and returns a configuration that has the name."""
