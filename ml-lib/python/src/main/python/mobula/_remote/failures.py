"""Carries exceptions from a worker to its caller in Python."""

import os
import pickle
import reprlib
import traceback

from mobula import _raised
from mobula._protocol import refusals
from mobula._raised import summary
from mobula._snapshot import by_value
from mobula._values import moved_paths
from mobula.exceptions import RayTaskError

_OWN_FOLDERS = tuple(
    os.path.join(os.path.dirname(os.path.dirname(__file__)), name, "") for name in ("_remote", "_worker", "_protocol")
)
_of_both_classes = refusals.of_both_classes
"""Pickles name it here."""
_MAX_ITEM_CHARS = 80
_OUTSIDE = (
    "\nThis path lies outside the program's folder, so it means a file of that host."
    " To send your own, move it into the folder, or use a link to it from there"
)


def pack(error: BaseException, *, names_line: bool = False) -> tuple[str, bytes]:
    """The summary of a worker's exception, and the pickle that `refusals` takes.

    With `names_line`, the summary says where the called method has failed. An operator of keys sees only that text.
    """
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = [frame for frame in report.stack if not frame.filename.startswith(_OWN_FOLDERS)]
    text = f"In worker {os.getpid()} on {os.uname().nodename}:\n" + "".join(report.format()).rstrip()
    if isinstance(error, FileNotFoundError) and moved_paths.is_outside_copy(str(error.filename)):
        text += _OUTSIDE
    cause = error.cause if isinstance(error, RayTaskError) else error
    place = ""
    if names_line and report.stack:
        frame = [each for each in report.stack if each.filename == report.stack[0].filename][-1]
        place = f" ({os.path.basename(frame.filename)}, line {frame.lineno}, in {frame.name})"
    line, pickled = moved_paths.there(summary(cause)), moved_paths.leaving(_raised.pickled(cause, by_value.dumps))
    return line + place, pickle.dumps((line, moved_paths.there(text), pickled))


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
