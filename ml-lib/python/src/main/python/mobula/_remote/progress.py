"""Shows how far a long map or wait is: as a line at a terminal, and as a bar in a notebook. A pipe gets nothing."""

import contextlib
import logging
import math
import os
import sys
import time
from queue import Empty, SimpleQueue
from typing import Any, TextIO

from mobula import _jupyter
from mobula._protocol.connection import Connection, Reply
from mobula._protocol.messages import Held, Question
from mobula._protocol.packing import Objects
from mobula._protocol.program_connection import ProgramConnection

QUIET_SECONDS = 2.0
_PAUSE_SECONDS = 0.25
_WAIT_PER_COUNT = 10
"""Counting a million refs takes long, so the pauses grow with it."""
_BAR_CHARS = 20
_MAX_NAME_CHARS = 60
_ERASE = "\033[K"


def is_wanted(connection: Connection) -> bool:
    is_of_program = isinstance(connection, ProgramConnection) and connection.end is None
    is_on = is_of_program and os.environ.get("MOBULA_PROGRESS") != "off"
    return is_on and (_jupyter.is_in_kernel() or _is_at_terminal())


def _is_at_terminal() -> bool:
    """A program in the background would draw over the shell's prompt."""
    with contextlib.suppress(AttributeError, OSError, ValueError):  # the stream may be None, closed or no file
        return os.tcgetpgrp(sys.stderr.fileno()) == os.getpgrp() and os.environ.get("TERM") != "dumb"
    return False


class Progress:
    """Appears when the work has taken two seconds, and leaves no trace. Java's `ProgressText` writes the same line."""

    def __init__(self, name: str, unit: str, total: int | None) -> None:
        self._name = "".join(letter if letter.isprintable() else "?" for letter in name[:_MAX_NAME_CHARS])
        self._unit = unit
        self._total = total
        self._due = time.monotonic() + QUIET_SECONDS
        self._first: tuple[int, float] | None = None
        """The rate is measured from the first line on, because a wait may begin when much is done."""
        self._screen: _Cell | _Terminal | None = None

    def show(self, done: int) -> None:
        if (now := time.monotonic()) < self._due:
            return
        self._due = now + _PAUSE_SECONDS
        if self._screen is None:
            if isinstance(sys.stderr, _Erasing):  # another thread shows its progress
                return
            self._screen = _Cell() if _jupyter.is_in_kernel() else _Terminal(sys.stderr)
        total = self._total if self._total and done <= self._total else None
        self._screen.draw(_jupyter.Progress(self._name, self._text(done, total, now), done, total))

    def _text(self, done: int, total: int | None, now: float) -> str:
        first_done, first_time = self._first = self._first or (done, now)
        if total is None:
            return f"{done:,} {self._unit}"
        text = f"{done:,} of {total:,} {self._unit}"
        if done == first_done or now - first_time < 1:
            return text
        return f"{text}, about {_time((now - first_time) * (total - done) / (done - first_done))} left"

    def close(self) -> None:
        if self._screen is not None:
            self._screen.close()


def _time(seconds: float) -> str:
    whole = math.ceil(seconds)
    return f"{whole} s" if whole < 120 else f"{whole // 60} min" if whole < 7200 else f"{whole // 3600} h"


def _line(part: _jupyter.Progress) -> str:
    full = _BAR_CHARS * part.done // part.total if part.total else None
    bar = "" if full is None else f"[{'#' * full}{'-' * (_BAR_CHARS - full)}] "
    return f"{bar}{part.text}: {part.name}" if part.name else bar + part.text


class _Cell:
    def __init__(self) -> None:
        self._set = _jupyter.new_output() or (lambda _html, _text: None)

    def draw(self, part: _jupyter.Progress) -> None:
        self._set(_jupyter.progress_table([part]), _line(part))

    def close(self) -> None:
        self._set("", "")


class _Terminal:
    """Writes behind the cursor and puts the cursor back. Other output erases the text first."""

    def __init__(self, terminal: TextIO) -> None:
        self._terminal = terminal
        self._is_drawn = False
        self._streams = {name: _Erasing(getattr(sys, name), self) for name in ("stdout", "stderr")}
        for name, erasing in self._streams.items():
            if erasing.stream is not None:
                setattr(sys, name, erasing)
        # A handler has kept the stream from its creation.
        self._handlers = [
            (handler, erasing)
            for handler in logging.getLogger().handlers
            for erasing in self._streams.values()
            if isinstance(handler, logging.StreamHandler) and vars(handler).get("stream", self) is erasing.stream
        ]
        for handler, erasing in self._handlers:
            handler.stream = erasing

    def draw(self, part: _jupyter.Progress) -> None:
        self._is_drawn = True
        self._write(f"\0337\033[?7l{_line(part)}{_ERASE}\033[?7h\0338")  # the line is cut, not wrapped

    def erase(self) -> None:
        if self._is_drawn:
            self._is_drawn = False
            self._write(_ERASE)

    def _write(self, text: str) -> None:
        with contextlib.suppress(OSError, ValueError):  # a terminal that is gone must not end the work
            self._terminal.write(text)
            self._terminal.flush()

    def close(self) -> None:
        self.erase()
        for name, erasing in self._streams.items():
            if getattr(sys, name) is erasing:
                setattr(sys, name, erasing.stream)
        for handler, erasing in self._handlers:
            if handler.stream is erasing:
                handler.stream = erasing.stream


class _Erasing:
    def __init__(self, stream: TextIO | None, terminal: _Terminal) -> None:
        self.stream: Any = stream
        self._terminal = terminal

    def write(self, text: str) -> Any:
        self._terminal.erase()
        return self.stream.write(text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)


def reply_to(connection: Connection, question: Question, refs: list[Held], count: int) -> Reply:
    """Waits for the reply, and meanwhile shows how many of `count` refs have ended."""
    if count < 2 or not is_wanted(connection):
        return connection.reply_to(question)
    replies: SimpleQueue[Reply] = SimpleQueue()
    with contextlib.closing(Progress("", "tasks", count)) as progress:
        try:
            connection.ask_later(question, replies.put)
            pause, left = QUIET_SECONDS, refs
            while True:
                with contextlib.suppress(Empty):
                    return replies.get(timeout=pause)
                begin = time.monotonic()
                ended = set(connection.ask("wait", Objects(left), 0, 0, False))
                left = [ref for at, ref in enumerate(left) if at not in ended]
                progress.show(min(count, len(refs) - len(left)))
                pause = max(_PAUSE_SECONDS, _WAIT_PER_COUNT * (time.monotonic() - begin))
        except BaseException:
            connection.abandon(question)
            raise
