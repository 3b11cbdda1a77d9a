"""`init` and `shutdown`, and the JVM that they start and end."""

import atexit
import base64
import codecs
import contextlib
import dataclasses
import json
import os
import socket
import sys
import threading
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Any

from mobula._child_jvm import MAX_EXIT_SECONDS, ChildJvm
from mobula._client.variables import refuse_misspelt
from mobula._errors import MobulaError
from mobula._flow import attempt
from mobula._remote import connection, options, values
from mobula._remote.connection import Connection
from mobula._remote.in_step import StepConnection
from mobula._remote.messages import Incoming, Kind, Outgoing
from mobula._remote.settings import ProgramSettings
from mobula._worker import folders

_OF_EMBEDDED = ("num_cpus", "num_gpus", "resources", "object_store_memory")
_STORE_SHARE = 0.3
_MAX_UNSENT_BYTES = 16 << 20
_MAX_UNCUT_BYTES = 2048
"""A local socket takes a message of this size whole or not at all."""
_MAX_DROP_DELAY_SECONDS = 0.05
_MAX_OUTPUT_WAIT_SECONDS = 5
_MAIN = ("-XX:TieredStopAtLevel=1", "io.mobula.python.remote.ProgramMain")
"""This JVM only passes messages on. Its optimizing compiler would take more time from the workers than it saves."""

_lock = threading.RLock()


class _ProgramConnection(Connection):
    """Other threads read and write, so Ctrl-C never cuts a message. The writer also joins the messages of a loop.

    A caller writes a short message itself if it is a question, or the first order after one. That is faster.
    """

    copy_threads = min(4, os.cpu_count() or 1)

    def __init__(self, namespace: str | None, shows_output: bool) -> None:
        self._jvm = ChildJvm(_MAIN)
        program = os.urandom(8).hex()
        super().__init__(self._jvm.channels[0], program, namespace or program)
        self._pid = os.getpid()
        self._shows_output = shows_output
        self._decoders = [codecs.getincrementaldecoder("utf-8")("replace") for _ in range(2)]
        self._unsent_bytes = 0
        self._follows_order = False
        self._writing = threading.RLock()
        self._wake_ups: SimpleQueue[None] = SimpleQueue()
        self._reader = self._start_reader()
        self._writer = threading.Thread(target=self._write_all, name="mobula-writer", daemon=True)
        self._writer.start()

    def _post(self, message: Outgoing) -> None:
        encoded = message.encode()
        is_order = message.kind < Kind.ADDRESS
        is_in_loop, self._follows_order = self._follows_order and is_order, is_order
        if not is_in_loop and len(encoded) <= _MAX_UNCUT_BYTES and not self._outbox:
            with self._writing, contextlib.suppress(OSError):  # the reader reports the end
                self._socket.sendall(encoded)
            return
        self._outbox.append(encoded)
        if self._wake_ups.empty():
            self._wake_ups.put(None)
        self._unsent_bytes += len(encoded)
        if self._unsent_bytes > _MAX_UNSENT_BYTES:  # a loop must not fill the memory faster than the JVM reads
            self._unsent_bytes = 0
            self.confirm(Outgoing(Kind.SYNC))

    def _write_all(self) -> None:
        while self.end is None or self._outbox:
            with contextlib.suppress(Empty):
                self._wake_ups.get(timeout=_MAX_DROP_DELAY_SECONDS)
            if self._outbox or self.dropped:
                with self._writing:
                    self._write()

    def _take(self, message: Incoming) -> None:
        is_error = message.number()
        text = self._decoders[is_error].decode(next(message.blobs))
        with contextlib.suppress(Exception):  # a closed stream must not end the reader
            if self._shows_output:
                print(text, end="", file=sys.stderr if is_error else sys.stdout, flush=True)

    def close(self) -> None:
        if os.getpid() != self._pid:
            return
        self.end = "shutdown() was called"
        self._wake_ups.put(None)
        self._writer.join(MAX_EXIT_SECONDS)
        with contextlib.suppress(OSError):
            self._socket.shutdown(socket.SHUT_WR)
        self._jvm.end()
        self._reader.join(MAX_EXIT_SECONDS)  # it prints the last lines
        self._socket.close()
        values.unmap_stores()

    def forked(self) -> None:
        super().forked()
        if self._jvm.process.stdin is not None:
            self._jvm.process.stdin.close()


def init(
    address: str | None = None, *, ignore_reinit_error: bool = False, log_to_driver: bool = True, **given: Any
) -> contextlib.AbstractContextManager[Any]:
    """Connects this program to a cluster. If there is none, it starts an embedded node that ends with the program.

    The address is `host:port`, `local` for an embedded node, or `auto` to insist on a cluster. Its default is
    `MOBULA_ADDRESS`, or else the cluster that runs from the Mobula folder. The options are `namespace` and
    `runtime_env`, and for an embedded node `num_cpus`, `num_gpus`, `resources` and `object_store_memory`. As a context
    manager, the result calls `shutdown`.
    """
    if given.get("include_dashboard") is False:  # an embedded node has none
        del given["include_dashboard"]
    given = options.checked(given, ("namespace", "runtime_env", *_OF_EMBEDDED), "init()", ("env_vars", "working_dir"))
    with _lock:
        if connection.active is None and folders.current is not None:
            connection.active = _in_worker(address, given)
        elif connection.active is None:
            refuse_misspelt(os.environ)
            opened = _ProgramConnection(given.get("namespace"), log_to_driver)
            try:
                settings = _settings(opened, _address(opened, address), given)
                folder = Path(_project_folder(given))
                is_installed_command = folder.name == "bin" and not Path(_script() or "").suffix  # such as pytest
                opened.settings = ProgramSettings(Path(settings["folder"]) if is_installed_command else folder)
                opened.confirm(Outgoing(Kind.CONNECT).text(json.dumps(settings)))
            except BaseException:
                opened.close()
                raise
            connection.active = opened
            if "address" in settings and "IPython" in sys.modules and (shell := sys.modules["IPython"].get_ipython()):
                shell.events.register("post_run_cell", _await_output)
        elif not ignore_reinit_error:
            raise RuntimeError("Mobula is running already. Call shutdown() first, or pass ignore_reinit_error=True")
    return _Session(connection.current().namespace)


def _await_output(_cell: object) -> None:
    """Keeps a cell open until its lines have come. On a cluster they arrive after the results of their tasks."""

    def ask() -> None:
        with contextlib.suppress(MobulaError):  # the next call reports the end of the connection
            if opened := connection.active:
                opened.confirm(Outgoing(Kind.AWAIT_OUTPUT))

    asker = threading.Thread(target=ask, name="mobula-output", daemon=True)  # a JVM with too many tasks reads nothing
    asker.start()
    asker.join(_MAX_OUTPUT_WAIT_SECONDS)


def _in_worker(address: str | None, given: options.Given) -> Connection:
    if attempt.current is None:
        raise RuntimeError(
            "Only the tasks of a Python workflow can use remote functions, not its own function, a step of a file,"
            " a trial or a replica. In a workflow, call w.task(name, function)"
        )
    if address not in (None, "auto") or given.keys() - {"namespace"}:
        raise ValueError("A step uses the cluster and the files of its run, so its init() takes only a namespace")
    return attempt.current.enter_context(contextlib.closing(StepConnection(given.get("namespace"))))


@dataclasses.dataclass(frozen=True)
class _Session(contextlib.AbstractContextManager[Any]):
    namespace: str

    def __exit__(self, *_: object) -> None:
        shutdown()

    def __repr__(self) -> str:
        return f"Mobula(namespace={self.namespace!r})"


def start_once() -> Connection:
    init(ignore_reinit_error=True)
    return connection.current()


def _address(opened: Connection, given: str | None) -> str | None:
    running = opened.ask(Outgoing(Kind.ADDRESS), lambda answer: b"".join(answer.blobs).decode())
    address = (os.environ.get("MOBULA_ADDRESS") or running) if given in (None, "auto") else given
    if given == "auto" and not address:
        raise ConnectionError("No cluster is running. Start one with `mobula cluster up`, or set MOBULA_ADDRESS")
    return None if address in ("", "local", "embedded") else address


def _script() -> str | None:
    main = sys.modules["__main__"]
    return getattr(main, "__file__", None) if getattr(main, "__spec__", None) is None else None


def _project_folder(given: options.Given) -> str:
    return os.path.abspath(given.get("runtime_env", {}).get("working_dir") or Path(_script() or "cell").parent)


def _settings(opened: Connection, address: str | None, given: options.Given) -> dict[str, Any]:
    folder = given.get("runtime_env", {}).get("working_dir")
    if folder is not None and not os.path.isdir(folder):
        raise ValueError(f"working_dir is {folder!r}, but must be a folder of this machine")
    settings: dict[str, Any] = {
        "id": opened.program,
        "namespace": opened.namespace,
        "interpreter": sys.executable,
        "python": "{}.{}".format(*sys.version_info),
        "variables": options.variables(given),
    }
    if address is not None:
        if unused := [name for name in _OF_EMBEDDED if name in given]:
            raise ValueError(
                f"{unused[0]} describes an embedded node, but this program connects to {address}."
                ' Leave it out, or pass address="local"'
            )
        from mobula._snapshot import environment  # slow to import, and an embedded start does not need it

        settings["environment"] = {name: base64.b64encode(file).decode() for name, file in environment.files().items()}
        settings["name"] = Path(_script() or "python").name
        return settings | {"address": address, "folder": _project_folder(given)}
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    paths = [*filter(None, [settings["variables"].get("PYTHONPATH")]), *map(os.path.abspath, sys.path)]
    return settings | {
        "folder": os.path.abspath(folder or os.curdir),
        "variables": settings["variables"] | {"PYTHONPATH": os.pathsep.join(paths)},
        "resources": {"memory": int(memory * (1 - _STORE_SHARE))} | options.resources(given),
        "storeBytes": int(given.get("object_store_memory", memory * _STORE_SHARE)),
    }


@atexit.register
def shutdown() -> None:
    """Ends the tasks and actors of this program, and its JVM. Does nothing inside a task or an actor."""
    with _lock:
        if isinstance(opened := connection.active, _ProgramConnection):
            connection.active = None
            opened.close()


def is_initialized() -> bool:
    return connection.active is not None
