"""Starts workflows, sweeps, training runs and deployments."""

import re
import sys
import time
from collections.abc import Mapping
from os import PathLike
from os.path import normpath
from pathlib import Path
from typing import Any, Literal, ParamSpec, TypeVar

from mobula import _jupyter
from mobula._client import cluster, own_file
from mobula._client.api import Api, path_of
from mobula._client.deployment import Deployment
from mobula._client.program import Program
from mobula._client.run import Run, end_of_log
from mobula._client.upload import Code, Upload
from mobula._errors import DefinitionError, Mistake, MobulaError
from mobula._flow.inputs import (
    INPUT_FILE,
    deployment_file,
    json_file,
    key_of,
    options_file,
    python_input,
    refuse_keywords_of_optuna,
    step_options,
)
from mobula._flow.workflow import Workflow, require_workflow
from mobula._libraries import preview
from mobula._libraries.settings import StepStart
from mobula._settings.folder import is_local
from mobula._settings.variables import check_named
from mobula._values import models, pickles
from mobula._values.plain import json_bytes, to_json

P = ParamSpec("P")
R = TypeVar("R")

File = str | PathLike[str]

_SCHEDULE_FILE = ".mobula/schedule.yaml"
"""`UploadedSchedule` reads it in Java."""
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

    If the level of the root logger is below `WARNING`, the uploaded code gets that level too.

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
    program = Program(dict(env or {}), dict(secrets or {}), None, is_local(address))
    check_named(program.env, program.secrets)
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

    def _repr_html_(self) -> str:
        return _jupyter.card(f"Mobula at {self.url}", self.url + "/")

    def start(self, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Uploads the code and starts a new run. Returns when the run is on disk.

        Inputs are checked against the annotations str, int, float, bool, list and dict. A pickled input, such as a
        tuple or a date, is not checked.
        """
        require_workflow(workflow)
        try:
            return self._start_function(workflow, workflow.input(*args, **kwargs), quick="true")
        except MobulaError as refusal:
            if refusal.code != "REQUEST_INVALID":  # nothing has started then; release f9ca2fbd has no quick starts
                raise
        return self._start_function(workflow, workflow.input(*args, **kwargs))

    def start_once(self, key: str, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Like `start`, but returns the workflow's run with this key if there is one."""
        require_workflow(workflow)
        return self._start_function(workflow, workflow.input(*args, **kwargs), key=key)

    def start_file(self, file: File, input: Mapping[str, object] | None = None, *, key: str | None = None) -> Run[Any]:
        """Uploads a workflow file with its folder, and starts it.

        The input is JSON, and may have NumPy's numbers. A tuple becomes a list, and a date or a path becomes a text.
        """
        upload, name = self._locate(file)
        if input is not None:
            upload.files[INPUT_FILE] = json_file(to_json(dict(input), "The input", converts=True))
        return self._start(upload, name, key=key)

    def retry(
        self,
        id: str | Run[Any],
        workflow: Workflow[..., Any] | File,
        *,
        from_step: str | None = None,
        if_changed: Literal["stop", "keep", "repeat"] | None = None,
    ) -> Run[Any]:
        """Continues an ended run with the code as it is now. Finished steps keep their results, except `from_step`
        and those after it. `if_changed` chooses for the saved work of a sweep or training run that has changed."""
        upload, name = self._locate(workflow)
        upload.add_classes()
        upload.step = upload.step._replace(retried=_id_of(id))
        return self._start(upload, name, **{"retry": _id_of(id), "from": from_step, "ifChanged": if_changed})

    def register(self, workflow: Workflow[..., Any] | File) -> None:
        """Stores a workflow under its name, with the triggers of its file, so that anybody can start it."""
        self._upload("register", *self._locate(workflow))

    def schedule(
        self, workflow: Workflow[..., Any], /, input: Mapping[str, object] | None = None, **options: object
    ) -> None:
        """Registers a workflow, and starts it at the times of `cron`, `every` or `once`. The input is JSON.

        The options are the keys of a trigger, with `_` for `-`. A further call replaces the code and the schedule.
        """
        if not isinstance(workflow, Workflow):
            raise TypeError("schedule() takes a function with @mobula.workflow. A file names its own triggers")
        if len(options.keys() & {"cron", "every", "once"}) != 1:
            raise TypeError('schedule() needs one of cron="30 2 * * *", every="15m" and once="2027-01-04T06:00"')
        trigger = {key_of(option): to_json(value, option, converts=True) for option, value in options.items()}
        text = json_bytes(to_json(workflow.input(**(input or {})), "The input")).decode()
        upload, name = self._locate(workflow)
        upload.files[_SCHEDULE_FILE] = json_file({"triggers": {"schedule": trigger}, "input": text})
        self._upload("register", upload, name)

    def start_registered(self, name: str, input: object = None, *, key: str | None = None) -> Run[Any]:
        """Starts a registered workflow, whatever its language. Uploads nothing."""
        body = {"input": to_json(input, "The input")} | ({} if key is None else {"key": key})
        return self.run(self._api.change("POST", path_of("workflows", name, "runs"), body)["id"])

    def run(self, id: str, *, allow_pickle: bool = False) -> Run[Any]:
        """Finds a run. Its results can be pickles only with `allow_pickle`, because loading one can run code."""
        self._api.get(path_of("runs", id))
        return Run(self._api, id, allow_pickle=allow_pickle)

    def sweep(
        self,
        name: str,
        function: Code | None = None,
        /,
        *,
        key: str | None = None,
        retry_run: str | Run[Any] | None = None,
        **options: object,
    ) -> Run[Any]:
        """Starts a sweep. The options are the keys of the step `sweep`, with `_` for `-`.

        `mobula runs` lists the sweep `digits-1` a second time as `sweep.digits-1`, with its trials. The client accepts
        both ids. A `choice` may be any literal, such as `(64, 64)`. `${{ … }}` stays plain text in `with_` and in a
        `choice`.

        Args:
            function: without one, programs get the trials from `Run.ask`.
            key: if the sweep has a run with this key, that run is returned, and none is started.
            retry_run: an ended run of this sweep, or its id. It continues with this code and these options. With
                `if_changed="repeat"`, only the trials that an edit affects run again. `with_` must be as before.
                With `retry_failed=True`, its failed trials run again, and the others stay.
        """
        refuse_keywords_of_optuna(options)
        if key is not None and retry_run is not None:
            raise TypeError("key and retry_run both name a run. Pass only one of them")
        if options.get("retry_failed") and retry_run is None:
            raise TypeError("retry_failed needs the run whose failed trials should run again. Pass it as retry_run")
        return self._start_step("sweep", name, function, options, key=key, retry_run=_id_of(retry_run))

    def train(self, name: str, function: Code, /, *, key: str | None = None, **options: object) -> Run[Any]:
        """Starts a training run. The options are the keys of the step `train`, with `_` for `-`.

        Args:
            key: if a run has this name and this key, that run is returned, and none is started.
        """
        return self._start_step("train", name, function, options, key=key)

    def deploy(
        self, name: str, cls: Code, /, *, listen: Mapping[str, object] | None = None, **options: object
    ) -> Deployment:
        """Deploys a class, and returns when it serves. The options are the keys of a deployment, with `_` for `-`.

        Without `listen`, the cluster's listeners serve it, or else a new one on port 8000 of the loopback address.
        The constructor gets a `model` that is no text as its first argument. For a run, it gets the run's checkpoint.
        """
        upload = Upload(cls, self._upload_folder)
        if "model" in options:
            options["model"] = _model_key(options["model"], upload)
        if listen is not None or not self._api.get("/serving")["listeners"]:
            listen = listen or {"port": 8000}
        upload.files[own_file.NAME] = deployment_file(name, upload.target, options, listen)
        self._upload("deploy", upload, own_file.NAME)
        return Deployment(self._api, name, allow_pickle=True, is_by_value=upload.is_by_value)

    def deploy_file(self, file: File) -> None:
        """Uploads a file of deployments with its folder, and returns when they serve."""
        self._upload("deploy", *self._locate(file))

    def deployment(self, name: str, *, allow_pickle: bool = False) -> Deployment:
        """Finds a deployment. Its handle works only with `allow_pickle`, because loading an answer can run code."""
        self._api.get(path_of("deployments", name))
        return Deployment(self._api, name, allow_pickle=allow_pickle)

    def _start(self, upload: Upload, file: str, **query: str | None) -> Run[Any]:
        offset = end_of_log(self._api, retried) if (retried := query.get("retry")) else 0
        id = self._upload("start", upload, file, **query)["run"]
        return Run(self._api, id, allow_pickle=True, watch_offset=offset)

    def _start_function(self, workflow: Workflow[..., Any], input: Mapping[str, object], **query: str) -> Run[Any]:
        upload, name = self._locate(workflow)
        with upload.adding_code():
            upload.files |= python_input(input, "The input")
        return self._start(upload, name, **query)

    def _start_step(
        self,
        verb: str,
        name: str,
        function: Code | None,
        options: Mapping[str, object],
        *,
        key: str | None,
        retry_run: str | None = None,
    ) -> Run[Any]:
        step = name if re.fullmatch(r"[A-Za-z][A-Za-z0-9_-]{0,79}", name) else verb  # lists show the step's name
        upload = Upload(function, self._upload_folder)
        with upload.adding_code():
            keys, inputs, files = step_options(options)
        file = {
            "name": name,
            "steps": {step: {verb: keys if function is None else {"python": upload.target, **keys}}},
            "result": f"${{{{ steps.{step} }}}}",
        } | ({"inputs": inputs} if inputs else {})
        upload.files |= files | {own_file.NAME: options_file(file, keys)}
        upload.step = StepStart(verb == "sweep", retry_run)
        query = {}
        if retry_run is not None:
            # The choice `stop` of a retry would start a new sweep. The step's own choice does not.
            choice = None if keys.get("retry-failed") else keys.get("if-changed")
            query = {"retry": own_file.outer_id(self._api, retry_run), "from": step, "ifChanged": choice}
            upload.files.setdefault(INPUT_FILE, json_file(None))  # the cluster compares it with the run's input
        return self._start(upload, own_file.NAME, key=key, **query)

    def _locate(self, workflow: Workflow[..., Any] | File) -> tuple[Upload, str]:
        """The upload, and the name of the definition in it."""
        if isinstance(workflow, Workflow):
            upload = Upload(workflow, self._upload_folder)
            return upload, str(upload.target)
        file = Path(workflow).resolve(strict=True)
        folder = (self._upload_folder or file.parent).resolve()
        if not file.is_relative_to(folder):
            raise ValueError(f"{file} is not in the uploaded folder {folder}. Move it, or change connect(folder=…)")
        return Upload(None, folder), file.relative_to(folder).as_posix()

    def _upload(self, action: str, upload: Upload, file: str, /, **query: str | None) -> Any:
        if action == "start" and preview.is_on():
            action = "preview"
        with upload.packed(self._program) as archive:
            outcome = self._api.change("POST", "/definitions", archive, action=action, file=file, **query)
        told_at = time.monotonic()
        while outcome["state"] == "running":
            if time.monotonic() - told_at > _QUIET_SECONDS:
                last = "".join(f" Its last line: {line}" for line in outcome["output"][-1:])
                what = "your code" if file == own_file.NAME else file
                print(f"mobula: Waiting for {outcome['id']} to {action} {what}.{last}", file=sys.stderr, flush=True)
                told_at = time.monotonic()
            outcome = self._api.get(path_of("definitions", outcome["id"]), waitMillis=5000)
        for reword in [own_file.without_file_names, *[_in_python] * ("retry" in query)]:
            outcome |= {key: list(map(reword, outcome[key])) for key in ("notes", "output") if key in outcome}
            outcome |= {"message": reword(outcome["message"])} if "message" in outcome else {}
        if outcome["state"] == "failed":
            raise _refusal(outcome, upload.files)
        if action == "preview":
            preview.end(outcome["notes"])
        for line in outcome.get("notes", outcome["output"]):
            print(f"mobula: {line.removeprefix('mobula: ')}", file=sys.stderr)
        return outcome


def _id_of(run: str | Run[Any] | None) -> str | None:
    return run.id if isinstance(run, Run) else run


def _model_key(model: object, upload: Upload) -> object:
    """The value of the key `model`. An object becomes a file of the upload, and a checkpoint stays on the cluster."""
    if isinstance(model, str | PathLike) and Path(normpath(model)).parts[:1] == ("..",):
        raise ValueError(
            f"The model {model} is outside {upload.folder}, and only that folder is uploaded. Move the model there,"
            " or deploy a YAML file with `mobula serve deploy`"
        )
    if model is None or isinstance(model, str | PathLike):
        return model
    if isinstance(model, Run):
        run = model._outer()
        run._await_success(None)
        upload.add_classes()
        return {"run": run.id}
    with upload.adding_code():
        upload.files[models.FILE] = b"".join(pickles.Pickle(model).pieces())
    return f"./{models.FILE}"


def _in_python(text: str) -> str:
    """The cluster retries with a command. This spells the options in its messages as arguments of `Client.retry`."""
    text = re.sub(r"--from ([^\s`]*[^\s`.,])", lambda option: f"from_step={option[1]!r}", text)
    return text.replace("--if-changed", "if_changed")


def _refusal(outcome: Mapping[str, Any], own_files: Mapping[str, bytes]) -> DefinitionError:
    """Begins with the mistakes. The user never sees the client's own files, so their lines are quoted."""
    mistakes = [Mistake(*(one[field] for field in Mistake._fields)) for one in outcome["mistakes"]]
    lines = []
    for file, line, column, text in mistakes:
        if file in own_files:
            quote = own_files[file].splitlines()[line - 1].decode().strip(" ,:{[")
            lines.append(f"At {quote or 'the top'}: {text}")
        else:
            lines.append(f"{file}:{line}:{column}: {text}")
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
