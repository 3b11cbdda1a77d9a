"""Turns the metrics of a report into plain values."""

from __future__ import annotations

import math
from collections.abc import Mapping

Metric = bool | int | float | str | None


def plain_metrics(metrics: Mapping[str, object], prefix: str = "") -> dict[str, Metric]:
    """Converts scalars of NumPy and PyTorch. Inner dicts give names such as `valid.loss`."""
    plain: dict[str, Metric] = {}
    for key, value in metrics.items():
        if not isinstance(key, str):
            raise TypeError(f"The name of a metric must be a str, not {key!r}")
        name = prefix + key
        found = plain_metrics(value, name + ".") if isinstance(value, Mapping) else {name: _plain(name, value)}
        for twice in found.keys() & plain.keys():
            raise ValueError(f"The report has the metric {twice!r} twice")
        plain.update(found)
    return plain


def _plain(name: str, value: object) -> Metric:
    shape = getattr(value, "shape", None)
    item = getattr(value, "item", None)
    is_time = getattr(getattr(value, "dtype", None), "kind", "") in ("m", "M")  # `item` may give bare nanoseconds
    single = item() if shape is not None and callable(item) and math.prod(shape) == 1 and not is_time else value
    if single is None or isinstance(single, bool | int | float | str):
        return single
    kind = type(value).__name__ + (f" of shape {tuple(shape)}" if shape else "")
    raise TypeError(f"The metric {name!r} is a {kind}. Report a single number, such as its mean")
