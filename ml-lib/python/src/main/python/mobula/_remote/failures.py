"""Carries exceptions from a worker to its caller in Python."""

import os
import pickle
import reprlib
from typing import NamedTuple

from mobula import _raised
from mobula._protocol import refusals
from mobula._raised import summary, type_name
from mobula._snapshot import by_value
from mobula._values import moved_paths
from mobula.exceptions import RayTaskError

_of_both_classes = refusals.of_both_classes
"""Pickles name it here."""
_MAX_ITEM_CHARS = 80
_OUTSIDE = (
    "\nThis path lies outside the program's folder, so it means a file of that host."
    " To send your own, move it into the folder, or use a link to it from there"
)


class Packed(NamedTuple):
    """An exception of a worker: the texts that the dashboard shows, and the pickle that `refusals` takes."""

    summary: str
    type: str
    place: str
    traceback: str
    pickle: bytes


def pack(error: BaseException, *, names_line: bool = False) -> Packed:
    """Prepares a worker's exception for its way to the caller.

    With `names_line`, the summary says where the called method has failed. An operator of keys sees only that text.
    """
    report = _raised.without_own_frames(error)
    lines = moved_paths.there("".join(report.format()).rstrip())
    text = f"In worker {os.getpid()} on {os.uname().nodename}:\n{lines}"
    if isinstance(error, FileNotFoundError) and moved_paths.is_outside_copy(str(error.filename)):
        text += _OUTSIDE
    cause = error.cause if isinstance(error, RayTaskError) else error
    line, pickled = moved_paths.there(summary(cause)), moved_paths.leaving(_raised.pickled(cause, by_value.dumps))
    place = where = ""
    if frame := _raised.line_of_user(report):
        file = os.path.basename(frame.filename)
        place, where = f"{file}:{frame.lineno}", f" ({file}, line {frame.lineno}, in {frame.name})"
    shown = line + where if names_line else line
    return Packed(shown, type_name(type(cause)), place, lines, pickle.dumps((line, text, pickled)))


def of_item(name: str, index: int, item: object, raised: bytes) -> BaseException:
    """The exception for an item of a map, from the pickle of `pack`."""
    short = reprlib.Repr()
    short.maxstring = short.maxother = _MAX_ITEM_CHARS
    try:
        shown = short.repr(item)
    except ValueError:  # a number with too many digits
        shown = type(item).__name__
    if len(shown) > _MAX_ITEM_CHARS:
        shown = shown[:_MAX_ITEM_CHARS] + "…"
    line, text, pickled = pickle.loads(raised)
    error = refusals.task_error(line, f"Item {index} ({shown}) of {name} failed. {text}", pickled)
    vars(error)["item_index"] = index
    return error
