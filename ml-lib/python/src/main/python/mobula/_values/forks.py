"""Keeps the places of the store that a forked process can read, until that process has ended.

A child inherits the views of its parent. If the parent gave a place back, the child would see the next value in it.
"""

import os
import threading
import weakref

_viewed: "weakref.WeakValueDictionary[int, object]" = weakref.WeakValueDictionary()


class _Fork(threading.local):
    """The child holds the writing end of a pipe, which closes when it ends or runs another program."""

    pending: tuple[int, int, list[object]] | None = None

    def before(self) -> None:
        if places := [ref() for ref in _viewed.valuerefs()]:
            self.pending = *os.pipe(), places

    def in_parent(self) -> None:
        if self.pending:
            (reading, writing, places), self.pending = self.pending, None
            os.close(writing)
            threading.Thread(target=_keep, args=(reading, places), name="mobula-fork", daemon=True).start()

    def in_child(self) -> None:
        _viewed.clear()  # its own children inherit the pipe
        if self.pending:
            os.close(self.pending[0])
            self.pending = None


def _keep(pipe: int, places: list[object]) -> None:
    with open(pipe, "rb") as until_end:
        until_end.read()
    places.clear()


def note_view(place: object) -> None:
    _viewed[id(place)] = place


_fork = _Fork()
os.register_at_fork(before=_fork.before, after_in_parent=_fork.in_parent, after_in_child=_fork.in_child)
