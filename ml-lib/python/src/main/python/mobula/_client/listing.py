"""Asks Mobula's Java which files of a folder travel. `UploadLister` answers, and describes the messages."""

import atexit
import os
import threading
from pathlib import Path
from typing import NamedTuple

from mobula._errors import MobulaError
from mobula._protocol.child_jvm import ChildJvm

_MAIN = ("-XX:TieredStopAtLevel=1", "io.mobula.python.project.UploadLister")

_lock = threading.Lock()
_jvm: ChildJvm | None = None
"""It stays for the next upload, which then need not wait for a start."""


class Listing(NamedTuple):
    files: list[str]
    ignored: list[str]
    """The entries of `IgnoredList` in Java."""
    notes: list[str]
    above: list[str]
    """The paths of the nearest requirements in the Git repository around the folder."""


def list_files(folder: Path) -> Listing:
    question = os.fsencode(f"{folder}\0\0")
    with _lock:
        answer = _ask(question) or _ask(question)  # the JVM may have been killed since the last upload
    if not answer:
        raise MobulaError("PYTHON_START_FAILED", f"Mobula's JVM has ended before it has listed the files of {folder}")
    items = answer.decode().split("\0")
    values: dict[str, list[str]] = {"file": [], "ignored": [], "note": [], "above": [], "refusal": []}
    for kind, value in zip(items[:-2:2], items[1::2], strict=False):
        values[kind].append(value)
    if values["refusal"]:
        raise MobulaError("PYTHON_PROJECT_INVALID", values["refusal"][0])
    return Listing(values["file"], values["ignored"], values["note"], values["above"])


def _ask(question: bytes) -> bytearray | None:
    """None if the JVM has ended."""
    global _jvm
    jvm, _jvm = _jvm or ChildJvm(_MAIN), None
    answer = bytearray()
    try:
        jvm.channel.sendall(question)
        while piece := jvm.channel.recv(1 << 16):
            answer += piece
            if answer == b"\0" or answer.endswith(b"\0\0"):
                _jvm = jvm
                return answer
    except ConnectionError:
        pass
    finally:
        if _jvm is None:  # also after Ctrl-C, whose answer must not reach the next question
            _end(jvm)
    return None


def _end(jvm: ChildJvm) -> None:
    jvm.channel.close()
    jvm.process.kill()
    jvm.end()


@atexit.register
def _end_at_exit() -> None:
    if _jvm is not None:
        _end(_jvm)


def _leave_to_parent() -> None:
    global _jvm, _lock
    if _jvm is not None:
        _jvm.channel.close()
    _jvm, _lock = None, threading.Lock()


os.register_at_fork(after_in_child=_leave_to_parent)
