"""Gives a worker the values of the script that has started its work. `mobula._libraries.script` is the other side."""

import functools
import io
import pickle
import sys
from pathlib import Path
from typing import Any

from mobula._names import MAIN
from mobula._protocol import connection, packing
from mobula._protocol.caller import WorkerConnection
from mobula._remote import received_settings, variable_guard
from mobula._settings import logs
from mobula._snapshot import WORK, reader
from mobula._values import moved_paths
from mobula._worker import folders, libraries, targets

_settings = received_settings.NONE


def receive(program: str, namespace: str, named_variables: list[str], sent: dict[str, Any]) -> bytes:
    """Loads none of the user's code yet, so that its errors belong to the call that needs it.

    Returns the encrypted settings, if there are any. Java then passes their plain bytes to `use_decrypted`.
    """
    global _settings
    assert isinstance(connection.active, WorkerConnection)
    connection.active.script = program, namespace
    variable_guard.named.update(named_variables)
    logs.set_level(sent["log_level"])
    sys.argv[1:] = (moved_paths.here(word) if isinstance(word, str) else word for word in sys.argv[1:])
    _settings = received_settings.Settings(*sent["settings"])
    if not _settings.encrypted:
        received_settings.use(_settings)
    reader.offer(Path(str(folders.current)), functools.partial(_load, sent))
    targets.prepared[sent["target"]] = _with_arguments
    return _settings.encrypted


def use_decrypted(plain: bytes) -> None:
    received_settings.use(_settings.decrypt(bytes(plain)))


def _load(sent: dict[str, Any]) -> Any:
    from mobula._snapshot import by_value  # needs cloudpickle

    with packing.holding(sent["held"]):
        file = io.BytesIO(sent["values"])
        reader.check_python(pickle.load(file))
        values = pickle.loads(moved_paths.arriving(memoryview(file.read())), buffers=sent["arrays"])
    for value in values.values():
        if isinstance(value, type):
            by_value.adopt(value)
    return values


def _with_arguments(code: Any) -> Any:
    with libraries.watching():
        positional, named = getattr(sys.modules[MAIN], WORK)
    received_settings.join_aliases(reader.main_globals())
    if not (positional or named):
        return code
    return functools.partial(code, *map(_argument, positional), **{key: _argument(one) for key, one in named.items()})


def _argument(entry: str) -> Any:
    """A ref arrives as its value, as it does for a task."""
    value = reader.main_globals()[entry]
    refs = sys.modules.get("mobula._remote.refs")
    return refs.get(value) if refs and isinstance(value, refs.ObjectRef) else value
