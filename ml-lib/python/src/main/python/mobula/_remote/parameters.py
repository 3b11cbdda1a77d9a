"""The options of the public functions, as editors and `help` show them. `options` checks their values."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Literal, TypeVar

from mobula._remote.options import Strategy

T = TypeVar("T")
R = TypeVar("R")
Results = int | Literal["streaming", "dynamic"]
Retried = bool | Sequence[type[Exception]]
Placement = Strategy | Literal["DEFAULT", "SPREAD"]
Lifetime = Literal["detached", "non_detached"]
