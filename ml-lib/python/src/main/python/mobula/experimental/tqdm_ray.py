"""Progress of loops in tasks and actors. The bars of tqdm would overwrite each other, so this prints whole lines."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterable, Iterator, Sized
from typing import Generic, TypeVar

T = TypeVar("T")


class tqdm(Generic[T]):
    """Prints its count to standard error every `flush_interval_s` seconds, and at its end."""

    def __init__(
        self,
        iterable: Iterable[T] | None = None,
        desc: str | None = None,
        total: float | None = None,
        unit: str = "items",
        *,
        flush_interval_s: float = 2,
    ) -> None:
        self.n: float = 0
        self.total = len(iterable) if total is None and isinstance(iterable, Sized) else total
        self._iterable = iterable
        self._description = desc
        self._unit = unit
        self._interval_seconds = flush_interval_s
        self._begin = self._printed_at = time.monotonic()
        self._printed_count: float | None = None

    def set_description(self, desc: str) -> None:
        self._description = desc

    def update(self, n: float = 1) -> None:
        self.n += n
        if time.monotonic() - self._printed_at >= self._interval_seconds:
            self.refresh()

    def refresh(self) -> None:
        self._printed_at, self._printed_count = time.monotonic(), self.n
        title = f"{self._description}: " if self._description else ""
        count = f"{self.n:,}" if self.total is None else f"{self.n:,} of {self.total:,}"
        sys.stderr.write(f"{title}{count} {self._unit} in {self._printed_at - self._begin:.0f} s\n")

    def close(self) -> None:
        if self._printed_count != self.n:
            self.refresh()

    def __iter__(self) -> Iterator[T]:
        if self._iterable is None:
            raise TypeError("This tqdm has no items. Give it an iterable, or call update()")
        with self:
            for item in self._iterable:
                yield item
                self.update()

    def __enter__(self) -> tqdm[T]:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
