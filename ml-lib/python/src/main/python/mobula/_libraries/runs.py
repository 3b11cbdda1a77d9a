"""The methods that all runs in the JVM beside this process have. `RunQuestions` answers them in Java."""

import uuid
from collections.abc import Callable
from typing import Any, Literal

from mobula._values.plain import to_json
from mobula._values.values import data

State = Literal["running", "paused", "cancelling", "succeeded", "failed", "cancelled"]


class RunCalls:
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
