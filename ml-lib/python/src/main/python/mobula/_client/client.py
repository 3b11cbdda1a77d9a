"""Starts workflows, sweeps, training runs and deployments."""

import re
import sys
import time
from collections.abc import Callable, Mapping
from os import PathLike
from pathlib import Path
from typing import Any, Literal, ParamSpec, TypeVar

from mobula._client import cluster, preview
from mobula._client.api import Api, path_of
from mobula._client.archive import pack
from mobula._client.inputs import INPUT_FILE, json_file, key_of, python_input, step_options
from mobula._client.program import Program
from mobula._client.run import Run
from mobula._errors import DefinitionError, Mistake, MobulaError
from mobula._flow.plain import to_json
from mobula._flow.workflow import Workflow
from mobula._names import folder_of, target_of

P = ParamSpec("P")
R = TypeVar("R")

File = str | PathLike[str]
Code = Callable[..., object] | str

_OWN_FILE = "mobula-client.yaml"
_QUIET_SECONDS = 15


def connect(
    address: str | None = None,
    *,
    token: str | None = None,
    project: str | None = None,
    folder: File | None = None,
    env: Mapping[str, str] | None = None,
    secrets: Mapping[str, str] | None = None,
) -> "Client":
    """Connects to a cluster. If none is named and none runs, starts one, which runs until `mobula cluster down`.

    Args:
        address: the URL of the control API, or `host:port` of a node. Default: MOBULA_ADDRESS, or else the cluster
            that runs from MOBULA_DIR or ~/.mobula.
        token: default: MOBULA_TOKEN, or else the file `token` in that folder.
        project: the name of the cluster's project to work in. Default: MOBULA_PROJECT, or else the token's only
            project, or else `default`.
        folder: the folder to upload. Default: the folder of each function's module, or of each file.
        env: environment variables for the uploaded code. They are stored with it, so they must hold no password.
        secrets: for each further variable, the name of a secret from `mobula secret set`.
    """
    if _is_imported_by_worker():
        raise RuntimeError(
            "A worker imports this module, and would start the work again. Put the code that calls mobula.connect()"
            ' under `if __name__ == "__main__":`'
        )
    program = Program(dict(env or {}), dict(secrets or {}), None)
    program.check()
    api = cluster.find(address, token, project)
    api.request("GET", "/workflows", {"limit": 1})  # a wrong address or token fails here, and at once
    return Client(api, None if folder is None else Path(folder), program._replace(starter=cluster.starter_of(address)))


class Client:
    """A connection to a cluster, from `connect`. It holds nothing open, and any thread can use it."""

    def __init__(self, api: Api, folder: Path | None, program: Program | None = None) -> None:
        self._program = program or Program({}, {}, None)
        self._api = api
        self._upload_folder = folder
        self.url = api.url
        """The address of the control API and the dashboard."""

    def start(self, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Uploads the code and starts a new run. Returns when the run is on disk."""
        return self._start(workflow, python_input(workflow.input(*args, **kwargs), "The input"))

    def start_once(self, key: str, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Like `start`, but returns the workflow's run with this key if there is one."""
        return self._start(workflow, python_input(workflow.input(*args, **kwargs), "The input"), key=key)

    def start_file(self, file: File, input: Mapping[str, object] | None = None, *, key: str | None = None) -> Run[Any]:
        """Uploads a workflow file with its folder, and starts it."""
        files = {} if input is None else {INPUT_FILE: json_file(to_json(dict(input), "The input", converts=True))}
        return self._start(file, files, key=key)

    def retry(
        self,
        id: str,
        workflow: Workflow[..., Any] | File,
        *,
        from_step: str | None = None,
        if_changed: Literal["stop", "keep", "repeat"] | None = None,
    ) -> Run[Any]:
        """Continues an ended run with the code as it is now. Finished steps keep their results, except `from_step`
        and those after it. `if_changed` chooses for the saved work of a sweep or training run that has changed."""
        return self._start(workflow, {}, **{"retry": id, "from": from_step, "ifChanged": if_changed})

    def register(self, workflow: Workflow[..., Any] | File) -> None:
        """Stores a workflow under its name, with the triggers of its file, so that anybody can start it."""
        self._upload("register", _code(workflow), *self._locate(workflow), {})

    def start_registered(self, name: str, input: object = None, *, key: str | None = None) -> Run[Any]:
        """Starts a registered workflow, whatever its language. Uploads nothing."""
        body = {"input": to_json(input, "The input")} | ({} if key is None else {"key": key})
        return self.run(self._api.change("POST", path_of("workflows", name, "runs"), body)["id"])

    def run(self, id: str, *, allow_pickle: bool = False) -> Run[Any]:
        """Finds a run. Its results can be pickles only with `allow_pickle`, because loading one can run code."""
        self._api.get(path_of("runs", id))
        return Run(self._api, id, allow_pickle=allow_pickle)

    def sweep(self, name: str, function: Code, /, *, retry_run: str | None = None, **options: object) -> Run[Any]:
        """Starts a sweep. The options are the keys of the step `sweep`, with `_` for `-`.

        Args:
            retry_run: the id of an ended run of this sweep, which continues with this code and these options. With
                `if_changed="repeat"`, only the trials that an edit affects run again. `with_` must be as before.
        """
        return self._start_step("sweep", name, function, options, retry_run)

    def train(self, name: str, function: Code, /, **options: object) -> Run[Any]:
        """Starts a training run. The options are the keys of the step `train`, with `_` for `-`."""
        return self._start_step("train", name, function, options, None)

    def deploy(
        self, name: str, model: Code, /, *, listen: Mapping[str, object] | None = None, **options: object
    ) -> "Deployment":
        """Deploys a class, and returns when it serves. The options are the keys of a deployment, with `_` for `-`.

        Without `listen`, the cluster's listeners serve it, or else a new one on port 8000 of the loopback address.
        """
        keys = {key_of(option): to_json(value, option) for option, value in options.items()}
        file: dict[str, object] = {"deployments": {name: {"python": _target(model), **keys}}}
        if listen is not None or not self._api.get("/serving")["listeners"]:
            file["listen"] = to_json(listen or {"port": 8000}, "listen")
        self._upload("deploy", model, self._folder(model), _OWN_FILE, {_OWN_FILE: json_file(file)})
        return self.deployment(name)

    def deploy_file(self, file: File) -> None:
        """Uploads a file of deployments with its folder, and returns when they serve."""
        self._upload("deploy", None, *self._locate(file), {})

    def deployment(self, name: str) -> "Deployment":
        self._api.get(path_of("deployments", name))
        return Deployment(self._api, name)

    def _start(self, workflow: Workflow[..., Any] | File, extra: Mapping[str, bytes], **query: str | None) -> Run[Any]:
        folder, file = self._locate(workflow)
        return Run(
            self._api, self._upload("start", _code(workflow), folder, file, extra, **query)["run"], allow_pickle=True
        )

    def _start_step(
        self, verb: str, name: str, function: Code, options: Mapping[str, object], retried: str | None
    ) -> Run[Any]:
        step = name if re.fullmatch(r"[A-Za-z][A-Za-z0-9_-]{0,79}", name) else verb  # lists show the step's name
        keys, inputs, files = step_options(options)
        file = {
            "name": name,
            "steps": {step: {verb: {"python": _target(function), **keys}}},
            "result": f"${{{{ steps.{step} }}}}",
        } | ({"inputs": inputs} if inputs else {})
        uploaded = files | {_OWN_FILE: json_file(file)}
        query = {}
        if retried is not None:
            query = {"retry": retried, "from": step, "ifChanged": keys.get("if-changed")}
            uploaded.setdefault(INPUT_FILE, json_file(None))  # the cluster compares it with the run's input
        outcome = self._upload("start", function, self._folder(function), _OWN_FILE, uploaded, **query)
        return Run(self._api, outcome["run"], allow_pickle=True)

    def _folder(self, code: Code) -> Path:
        return self._upload_folder or (Path.cwd() if isinstance(code, str) else folder_of(code))

    def _locate(self, workflow: Workflow[..., Any] | File) -> tuple[Path, str]:
        """The folder to upload, and the name of the definition in it."""
        if isinstance(workflow, Workflow):
            return self._folder(workflow), target_of(workflow)
        file = Path(workflow).resolve(strict=True)
        folder = (self._upload_folder or file.parent).resolve()
        if not file.is_relative_to(folder):
            raise ValueError(f"{file} is not in the uploaded folder {folder}. Move it, or change connect(folder=…)")
        return folder, file.relative_to(folder).as_posix()

    def _upload(
        self,
        action: str,
        code: Code | None,
        folder: Path,
        file: str,
        extra: Mapping[str, bytes],
        /,
        **query: str | None,
    ) -> Any:
        if action == "start" and preview.is_on():
            action = "preview"
        target = None if code is None else _target(code)
        with pack(folder, {**extra, **self._program.files_for(target, folder)}) as archive:
            outcome = self._api.change("POST", "/definitions", archive, action=action, file=file, **query)
        told_at = time.monotonic()
        while outcome["state"] == "running":
            if time.monotonic() - told_at > _QUIET_SECONDS:
                last = "".join(f" Its last line: {line}" for line in outcome["output"][-1:])
                what = "your code" if file == _OWN_FILE else file
                print(f"mobula: Waiting for {outcome['id']} to {action} {what}.{last}", file=sys.stderr, flush=True)
                told_at = time.monotonic()
            outcome = self._api.get(path_of("definitions", outcome["id"]), waitMillis=5000)
        if "retry" in query:
            outcome |= {key: list(map(_in_python, outcome[key])) for key in ("notes", "output") if key in outcome}
            outcome |= {"message": _in_python(outcome["message"])} if "message" in outcome else {}
        if outcome["state"] == "failed":
            raise _refusal(outcome, extra.get(_OWN_FILE, b""))
        if action == "preview":
            preview.end(outcome["notes"])
        for line in outcome.get("notes", outcome["output"]):
            print(f"mobula: {line}", file=sys.stderr)
        return outcome


class Deployment:
    """A model that the cluster serves."""

    def __init__(self, api: Api, name: str) -> None:
        self.name = name
        self._api = api
        self._path = path_of("deployments", name)

    def url(self) -> str:
        """The address of the newest listener. Add the path of a route."""
        for listener in reversed(self.status()["listeners"]):
            return str(listener).rstrip("/")
        raise MobulaError("NOT_FOUND", f"No listener serves {self.name}. Deploy it with `listen`")

    def status(self) -> dict[str, Any]:
        """Its state, replicas, versions and traffic."""
        return dict(self._api.get(self._path))

    def rollback(self) -> None:
        """Returns to the previous version. Needs the role admin."""
        self._api.change("POST", f"{self._path}/rollback")

    def remove(self) -> None:
        """Removes it after its open requests. Needs the role admin."""
        self._api.change("DELETE", self._path)


def _code(workflow: Workflow[..., Any] | File) -> Code | None:
    return workflow if isinstance(workflow, Workflow) else None


def _target(code: Code) -> str:
    return code if isinstance(code, str) else target_of(code)


def _in_python(text: str) -> str:
    """The cluster retries with a command. This spells the options in its messages as arguments of `Client.retry`."""
    text = re.sub(r"--from ([^\s`]*[^\s`.,])", lambda option: f"from_step={option[1]!r}", text)
    return text.replace("--if-changed", "if_changed")


def _refusal(outcome: Mapping[str, Any], own_file: bytes) -> DefinitionError:
    """Begins with the mistakes. The user never sees the client's own file, so its lines are quoted."""
    mistakes = [Mistake(*(one[field] for field in Mistake._fields)) for one in outcome["mistakes"]]
    quotes = [line.decode().strip(" ,:{[") or "the top" for line in own_file.splitlines()]
    lines = [
        f"At {quotes[line - 1]}: {text}" if own_file and file == _OWN_FILE else f"{file}:{line}:{column}: {text}"
        for file, line, column, text in mistakes
    ]
    if "message" in outcome:
        lines.append(outcome["message"])
    return DefinitionError(outcome["code"], "\n".join(lines or outcome["output"]), mistakes)


def _is_imported_by_worker() -> bool:
    """Whether the top level of a module calls this while a worker looks for a function."""
    frame, names = sys._getframe(), set()
    while frame.f_back is not None:
        frame = frame.f_back
        names.add(frame.f_globals.get("__name__"))
    return {"mobula._worker.targets", "importlib._bootstrap"} <= names
