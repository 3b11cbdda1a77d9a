"""`connect`, whose client reads and steers over HTTP, and starts Python code by the calls of a script."""

import contextlib
import functools
import sys
from collections.abc import Callable, Iterator, Mapping
from os import PathLike
from pathlib import Path
from typing import Any, Concatenate, ParamSpec, TypeVar

from mobula import _jupyter
from mobula._client import cluster
from mobula._client.api import Api, path_of
from mobula._client.deployment import DeploymentOverHttp
from mobula._client.run import RunOverHttp
from mobula._client.upload import Upload
from mobula._errors import MobulaError
from mobula._flow.parameters import IfChanged
from mobula._flow.workflow import Workflow
from mobula._libraries import named, services, workflows
from mobula._libraries.runs import Run
from mobula._libraries.services import Deployment
from mobula._remote import program
from mobula._remote.program import Selection
from mobula._values.plain import to_json

P = ParamSpec("P")
R = TypeVar("R")

File = str | PathLike[str]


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
        folder: the folder that travels. Default: the project of this program, or the folder of each YAML file.
        env: environment variables for the client's Python code. They are stored with it, so they must hold no password.
        secrets: for each further variable, the name of a secret from `mobula secret set`.
    """
    if _is_imported_by_worker():
        raise RuntimeError(
            "A worker imports this module, and would start the work again. Put the code that calls mobula.connect()"
            ' under `if __name__ == "__main__":`'
        )
    variables = named.checked(env, secrets)
    selection = Selection(address, token, project).with_defaults()
    api = cluster.find(selection, may_start=True)
    api.request("GET", "/workflows", {"limit": 1})  # a wrong address or token fails here, and at once
    return Client(api, selection, None if folder is None else Path(folder).resolve(), variables)


def _on_cluster(function: Callable[P, R]) -> Callable[Concatenate["Client", P], R]:
    """Makes a method of the client from a call of a script."""

    def method(self: "Client", /, *args: P.args, **kwargs: P.kwargs) -> R:
        with self._as_program():
            return function(*args, **kwargs)

    functools.update_wrapper(method, function, assigned=("__name__",), updated=())
    del vars(method)["__wrapped__"]  # its signature lacks `self`
    method.__doc__ = f"Calls `mobula.{function.__name__}` on this cluster."
    return method


class Client:
    """A cluster, from `connect`. Any thread can use it.

    A method that takes Python code connects this program to the cluster, as `init` does. All others use only HTTP.
    """

    def __init__(self, api: Api, selection: Selection, folder: Path | None, variables: named.Variables) -> None:
        self._api, self._selection, self._folder, self._variables = api, selection, folder, variables
        self.url = api.url
        """The address of the control API and the dashboard."""

    def _repr_html_(self) -> str:
        return _jupyter.card(f"Mobula at {self.url}", self.url + "/")

    def start(self, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Calls `mobula.start` on this cluster."""
        with self._as_program():
            return self._own(workflows.start(workflow, *args, **kwargs))

    def start_once(self, key: str, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
        """Calls `mobula.start_once` on this cluster."""
        with self._as_program():
            return self._own(workflows.start_once(key, workflow, *args, **kwargs))

    schedule = _on_cluster(workflows.schedule)
    deploy = _on_cluster(services.deploy)

    def retry(
        self,
        run: str | Run[Any],
        workflow: Workflow[..., Any] | File,
        *,
        from_step: str | None = None,
        if_changed: IfChanged | None = None,
    ) -> Run[Any]:
        """Calls `mobula.retry` on this cluster. For a workflow file, it uploads the file as it is now."""
        http = RunOverHttp(self._api, run.id if isinstance(run, Run) else run, allow_pickle=True)
        with http.retrying():
            if isinstance(workflow, str | PathLike):
                self._upload(workflow).start(None, {"retry": http.id, "from": from_step, "ifChanged": if_changed})
                return Run(http.id, http=http)
            with self._as_program():
                retried = workflows.retry(run, workflow, from_step=from_step, if_changed=if_changed)
            return Run(http.id, retried._own, http)

    def register(self, workflow: Workflow[..., Any] | File) -> None:
        """Calls `mobula.register` on this cluster. For a workflow file, it uploads the file, and sets its triggers."""
        if isinstance(workflow, str | PathLike):
            self._upload(workflow).register()
        else:
            with self._as_program():
                workflows.register(workflow)

    def start_file(self, file: File, input: Mapping[str, object] | None = None, *, key: str | None = None) -> Run[Any]:
        """Uploads a workflow file with its folder, and starts it.

        The input is JSON, and may have NumPy's numbers. A tuple becomes a list, and a date or a path becomes a text.
        """
        return self._own(Run(self._upload(file).start(input, {"key": key})))

    def deploy_file(self, file: File) -> None:
        """Uploads a file of deployments with its folder, and returns when they serve."""
        self._upload(file).deploy()

    def start_registered(self, name: str, input: object = None, *, key: str | None = None) -> Run[Any]:
        """Starts a registered workflow, whatever its language. Sends no code."""
        body = {"input": to_json(input, "The input")} | ({} if key is None else {"key": key})
        return self.run(self._api.change("POST", path_of("workflows", name, "runs"), body)["id"])

    def run(self, id: str, *, allow_pickle: bool = False) -> Run[Any]:
        """Finds a run. Its results can be pickles only with `allow_pickle`, because loading one can run code."""
        self._api.get(path_of("runs", id))
        return Run(id, http=RunOverHttp(self._api, id, allow_pickle=allow_pickle))

    def deployment(self, name: str, *, allow_pickle: bool = False) -> Deployment:
        """Finds a deployment. Its handle works only with `allow_pickle`, because loading an answer can run code."""
        self._api.get(path_of("deployments", name))
        return Deployment(name, DeploymentOverHttp(self._api, name, allow_pickle=allow_pickle))

    def _own(self, run: Run[R]) -> Run[R]:
        return Run(run.id, run._own, RunOverHttp(self._api, run.id, allow_pickle=True))

    def _upload(self, file: File) -> Upload:
        if self._variables != named.NONE:
            raise ValueError("A file names its own variables and secrets. Use a client without env and secrets for it")
        return Upload(self._api, Path(file), self._folder)

    @contextlib.contextmanager
    def _as_program(self) -> Iterator[None]:
        if not program.is_initialized():
            self._connect_program()
        self._check_program()
        with named.using(self._variables):
            yield

    def _connect_program(self) -> None:
        if not cluster.is_url(self._selection.address):
            program.init_for(self._selection, self._folder)
            return
        nodes = ",".join(cluster.node_addresses(self._api))
        try:
            program.init_for(self._selection._replace(address=nodes), self._folder)
        except MobulaError as error:
            if not error.code.startswith("CONNECTION_"):
                raise
            remedy = (
                "Python code travels over the nodes' own ports, and not over HTTP. Give connect() the address of a node"
                " that this machine can reach, or submit the script as a job"
            )
            raise MobulaError(error.code, f"{error}\n{remedy}") from None

    def _check_program(self) -> None:
        """A program has one connection, which an earlier call may have opened."""
        own, settings = program.selection(), program.current().settings
        if own is None:
            problem = "runs without a cluster"
        elif own[1:] != self._selection[1:]:
            problem = "works with another token or project"
        elif own.address != self._selection.address and not self._has_nodes_of_program():
            problem = "is connected to another cluster"
        elif self._folder and self._folder != (settings and settings.folder.resolve()):
            problem = f"has another folder than {self._folder}"
        else:
            return
        raise RuntimeError(
            f"This program {problem}, so it cannot start code through this client."
            " Use the client before any other call of Mobula, or call mobula.shutdown() first"
        )

    def _has_nodes_of_program(self) -> bool:
        of_program = {address for _, address, _ in program.current().ask("nodes")}
        return not of_program.isdisjoint(cluster.node_addresses(self._api))


def _is_imported_by_worker() -> bool:
    """Whether the top level of a module calls this while a worker looks for a function."""
    frame, names = sys._getframe(), set()
    while frame.f_back is not None:
        frame = frame.f_back
        names.add(frame.f_globals.get("__name__"))
    return {"mobula._worker.targets", "importlib._bootstrap"} <= names
