"""Finds the control API of a cluster, and starts a cluster if there is none."""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import NamedTuple

from mobula._client.api import Api, path_of
from mobula._errors import MobulaError
from mobula._launcher import launcher
from mobula._remote.program import Selection
from mobula._settings import preview
from mobula._settings.folder import mobula_folder
from mobula._settings.variables import refuse_misspelt


class _Answer(NamedTuple):
    """The end of a `mobula` command. `outcome` is None if it has not begun, as without a JDK."""

    process: subprocess.CompletedProcess[str]
    outcome: dict[str, str] | None


def find(selection: Selection, *, may_start: bool) -> Api:
    """With `may_start`, it starts a cluster if none is named and none runs."""
    refuse_misspelt(os.environ)
    folder = mobula_folder()
    address, token, project = selection
    ask = partial(_url, address, token, folder, may_start=may_start)
    url = str(address) if is_url(address) else ask()
    reopen = ask if url != address and (folder / "tunnels").exists() else None
    if project:
        url = url.rstrip("/") + path_of("p", project)
    ca = Path(os.environ["MOBULA_CA"]) if os.environ.get("MOBULA_CA") else folder / "tls" / "ca.crt"
    has_ca = ca.exists() or bool(os.environ.get("MOBULA_CA"))
    return Api(url, token or _read_token(folder / "token"), ca if has_ca else None, reopen)


def is_url(address: str | None) -> bool:
    return (address or "").startswith(("http://", "https://"))


def node_addresses(api: Api) -> list[str]:
    """The addresses at which programs connect to the cluster."""
    return [node["address"] for node in api.pages("/nodes") if "address" in node]


def environment() -> dict[str, str]:
    """Puts this interpreter first on PATH, so that nodes which start from here have its packages."""
    return {**os.environ, "PATH": os.pathsep.join([os.path.dirname(sys.executable), *os.get_exec_path()])}


def _url(address: str | None, token: str | None, folder: Path, *, may_start: bool) -> str:
    """Asks the command, which knows the nodes' protocol and all places where an address can be."""
    arguments = ["ui", "--url", *([f"--address={address}"] if address else [])]
    answer = _command(arguments, token)
    if may_start and not address and _has_stopped(answer, folder):
        if preview.is_on():
            raise MobulaError(
                "NO_CLUSTER",
                "No cluster is running. A preview starts none, because its stored runs and triggers would continue."
                " Start it with `mobula cluster up`",
            )
        with _turn(folder):
            if _has_stopped(_command(arguments, token), folder):
                _start(folder)
        answer = _command(arguments, token)
    _check(answer)
    return answer.process.stdout.strip()


def _has_stopped(answer: _Answer, folder: Path) -> bool:
    """A cluster that has ended with its machine leaves its address behind."""
    code = (answer.outcome or {}).get("code")
    return code == "NO_CLUSTER" or (code == "CONNECTION_REFUSED" and (folder / "supervisor.json").exists())


@contextmanager
def _turn(folder: Path) -> Iterator[None]:
    """Lets one program at a time start the folder's cluster."""
    import fcntl

    folder.mkdir(0o700, parents=True, exist_ok=True)
    with open(folder / "connect.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _start(folder: Path) -> None:
    print(
        f"mobula: No cluster is running, so one starts in {folder}. It keeps running after this program,"
        " with its runs and deployments, until you call `mobula cluster down`.",
        file=sys.stderr,
        flush=True,
    )
    answer = _command(["cluster", "up", *([] if (folder / "nodes").exists() else ["--nodes", "1"])], None)
    if (answer.outcome or {}).get("code") != "START_INCOMPLETE":  # this program may repair the deployment that hangs
        _check(answer)


def _command(arguments: list[str], token: str | None) -> _Answer:
    with tempfile.TemporaryDirectory(prefix="mobula-") as scratch:
        file = Path(scratch, "outcome.json")
        process = subprocess.run(
            [*launcher(), *arguments],
            env=environment() | {"MOBULA_OUTCOME": str(file)} | ({"MOBULA_TOKEN": token} if token else {}),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            encoding="utf-8",
            errors="replace",
        )
        return _Answer(process, json.loads(file.read_bytes()) if file.exists() else None)


def _check(answer: _Answer) -> None:
    if not answer.process.returncode:
        return
    printed = answer.process.stderr.strip()
    if answer.outcome is None:
        remedy = "To read and steer work without the command and a JDK, give connect() the URL of the control API."
        raise MobulaError("NO_CLUSTER", f"{printed} {remedy}")
    raise MobulaError(answer.outcome.get("code", "NO_CLUSTER"), answer.outcome.get("message", printed))


def _read_token(file: Path) -> str:
    if os.environ.get("MOBULA_JOB_TOKEN"):
        raise MobulaError(
            "TOKEN_NEEDED",
            "A job may not use the token in its node's folder. Store one from `mobula token create` as a secret,"
            " and pass it in MOBULA_TOKEN",
        )
    try:
        return file.read_text().strip()
    except OSError as error:
        raise MobulaError(
            "TOKEN_NEEDED",
            f"There is no token: {file} cannot be read ({error.strerror}). Set MOBULA_TOKEN to one from"
            " `mobula token create NAME --role runner`, or MOBULA_DIR to the cluster's folder",
        ) from None
