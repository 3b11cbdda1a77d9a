"""`deploy`, and the deployments of the cluster or the embedded node. Stored code names these classes."""

import dataclasses
import os
import re
import time
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from mobula._errors import MobulaError
from mobula._flow import inputs
from mobula._flow.parameters import Routes
from mobula._libraries.fitting import TrainResult
from mobula._libraries.handle import DeploymentHandle
from mobula._libraries.results import SweepResults, TrialResult
from mobula._libraries.runs import Run
from mobula._libraries.script import Code, Needs, Script, value_of
from mobula._protocol import caller
from mobula._protocol.messages import Held
from mobula._remote.code import Constant
from mobula._remote.options import text
from mobula._remote.program import current
from mobula._settings import preview
from mobula._values import models, pickles

if TYPE_CHECKING:
    from mobula._client.deployment import DeploymentOverHttp

_POLL_SECONDS = 1
_NO_MODEL: Any = object()
_OF_CALL = ("name", "cls", "model", "with_", "preload")
"""The parameters that are not simply keys of a deployment."""


def deploy(
    name: str,
    cls: Code,
    /,
    *,
    model: object = _NO_MODEL,
    with_: Mapping[str, object] | None = None,
    get: Routes | None = None,
    post: Routes | None = None,
    route: Routes | None = None,
    get_stream: Routes | None = None,
    post_stream: Routes | None = None,
    route_stream: Routes | None = None,
    post_batched: Routes | None = None,
    batch: int | None = None,
    listen: Mapping[str, object] | None = None,
    token_secret: str | None = None,
    replicas: int | None = None,
    autoscale: Mapping[str, object] | None = None,
    cpus: float | None = None,
    gpus: float | None = None,
    memory: str | None = None,
    resources: Mapping[str, object] | None = None,
    max_memory: str | None = None,
    max_ongoing: int | None = None,
    max_queued: int | None = None,
    max_retries: int | None = None,
    timeout: str | None = None,
    grace: str | None = None,
    respond_async: str | None = None,
    key: Mapping[str, str] | None = None,
    object_per_key: int | None = None,
    files: Sequence[str | os.PathLike[str]] | str | os.PathLike[str] | None = None,
    env: Mapping[str, str] | None = None,
    secrets: Mapping[str, str] | None = None,
    mlflow: str | None = None,
    canary: int | None = None,
    shadow: int | None = None,
    rollback_on_errors: Mapping[str, object] | None = None,
    drain_timeout: str | None = None,
    deploy_timeout: str | None = None,
    preload: Sequence[str] = (),
) -> "Deployment":
    """Deploys a class, and returns when it serves. A cluster keeps serving when this program ends.

    The options are the keys of a deployment in YAML, with `_` for `-`. Resources and variables have the names that
    they have in `sweep` and `train`. A time is a text such as `"30s"`.

    Args:
        model: the first argument of the constructor. It may be any object or a ref, or else a path or the name of a
            registered model. The result of a sweep or a training run stands for its checkpoint.
        with_: further arguments of the constructor. A ref arrives as its value.
        post: the method for each path, such as `{"/digit": "predict"}`. The other kinds of routes have the same form.
        listen: default: the cluster's listeners, or else a new one on port 8000 of the loopback address.
        token_secret: the name of the secret that clients must send as their token.
        replicas: the number of replicas. Each gets `cpus`, `gpus`, `memory` and `resources`.
        max_ongoing: how many requests a replica runs at a time. Default: 1.
        files: replicas find their copies with `deployment_file`.
        env: environment variables. They are stored as text, so they must hold no password.
        secrets: for each further variable, the name of a secret from `mobula secret set`.
        canary: the new version answers this percentage of the requests, until `promote` or `rollback`.
        shadow: the new version gets copies of this percentage of the requests.
        preload: modules that a node imports once, and not for each replica.
    """
    options = dict(locals())
    options = {option: value for option, value in options.items() if value is not None and option not in _OF_CALL}
    preview.refuse_change()
    script = Script(cls, outlives_program=True)
    script.add_arguments(with_)
    if isinstance(model, str | os.PathLike):
        options = {"model": model, **options}
    elif model is not _NO_MODEL:
        script.add_model(_model_object(name, model))
    paths = _make_paths_absolute(options)
    file = inputs.deployment_file(text("The name", name), script.target, options)
    entry = {"name": name, "text": inputs.options_file(file, file["deployments"][name]).decode()}
    script.start("deploy", Needs(None, preload, paths), entry)
    return Deployment(name)


def _model_object(name: str, model: object) -> object:
    """The results of a sweep, a trial or a training run stand for their checkpoint."""
    if isinstance(model, Run):
        model = _checkpoint_of(model)
    if isinstance(model, SweepResults):
        model = model.best
    if isinstance(model, TrialResult | TrainResult):
        model = model.checkpoint
    if model is None:
        raise ValueError(f"The model of {name} is None. Let the trials or the ranks report a checkpoint")
    models.refuse_folder_address(model)
    return model


def _checkpoint_of(run: Run[Any]) -> object:
    if not isinstance(result := run.result(), Mapping) or "checkpoint" not in result:
        raise ValueError(f"The result of {run.id} has no checkpoint. Pass the model itself")
    return result["checkpoint"]


def _make_paths_absolute(options: dict[str, Any]) -> list[str]:
    """Returns the paths of `model` and `files`. They travel with the deployment, so they may lie anywhere."""
    paths = []
    if isinstance(model := options.get("model", ""), os.PathLike) or re.match(r"\.{0,2}/", model):
        options["model"] = os.path.abspath(model)
        paths.append(options["model"])
    if files := options.get("files"):
        options["files"] = [
            os.path.abspath(one) for one in ([files] if isinstance(files, str | os.PathLike) else files)
        ]
        paths += options["files"]
    return [os.path.realpath(path) for path in paths]


def get_service(name: str) -> "Deployment":
    """Finds a deployment, also from a task, a trial or a route. Raises MobulaError if there is none."""
    deployment = Deployment(text("The name", name))
    deployment.status()
    return deployment


@dataclasses.dataclass(frozen=True)
class Deployment(Constant):
    """A model that Mobula serves. One from `deploy` or `get_service` can travel to other work, as can its handles."""

    name: str
    _http: "DeploymentOverHttp | None" = dataclasses.field(default=None, repr=False, compare=False)

    def url(self) -> str:
        """The address of the newest listener. Add the path of a route."""
        if not (listeners := self._calls().listeners()):
            raise MobulaError("NOT_FOUND", f"No listener serves {self.name}. Deploy it with `listen`")
        return listeners[-1].rstrip("/")

    def handle(self, *, key: str | None = None) -> DeploymentHandle:
        """Has the methods of the deployed class: `handle().predict(rows)`. The key chooses the replica or object."""
        return DeploymentHandle(_Calls(self.name, None if key is None else text("The key", key), self._http))

    def status(self) -> dict[str, Any]:
        """Its `state`, `version`, `replicas`, `routes` and `traffic`. The key `candidate` has a canary or shadow."""
        if (status := self._calls().status()) is None:
            raise MobulaError("NOT_FOUND", f"There is no deployment {self.name}. `mobula serve status` lists them")
        return status

    def wait(self) -> None:
        """Blocks until the deployment is removed. Without a cluster, this keeps the program serving until Ctrl-C."""
        while self._calls().status() is not None:
            time.sleep(_POLL_SECONDS)

    def promote(self, percent: int = 100) -> None:
        """Lets the canary or shadow answer this share of the requests. With 100, it replaces the other version."""
        self._calls().promote(percent)

    def rollback(self) -> None:
        """Ends a canary or shadow, or else returns to the previous version."""
        self._calls().rollback()

    def remove(self) -> None:
        """Removes it after its open requests."""
        self._calls().remove()

    def _calls(self) -> "DeploymentOverHttp | _InJvm":
        return self._http or _InJvm(self.name)


Service = Deployment
"""Stored pickles have this name."""


@dataclasses.dataclass(frozen=True)
class _InJvm:
    """`DeploymentQuestions` answers in Java."""

    name: str

    def status(self) -> dict[str, Any] | None:
        return None if (status := _ask("status", self.name)) is None else dict(status)

    def listeners(self) -> list[str]:
        return list(_ask("listeners"))

    def promote(self, percent: int) -> None:
        _change("promote", self.name, percent)

    def rollback(self) -> None:
        _change("rollback", self.name)

    def remove(self) -> None:
        _change("remove", self.name)


class _Calls:
    def __init__(self, deployment: str, key: str | None, http: "DeploymentOverHttp | None" = None) -> None:
        self._deployment, self._key, self._http = deployment, key, http
        self._handle: Held | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        return _Calls, (self._deployment, self._key, *filter(None, [self._http]))

    def __call__(self, method: str, /, *args: object, **kwargs: object) -> Any:
        arguments = tuple(map(value_of, args)), {name: value_of(one) for name, one in kwargs.items()}
        pickled = pickles.for_handle(arguments, f"The arguments of {method}")
        answer = self._http.call(self._key, method, pickled) if self._http else self._call_in_jvm(method, pickled)
        return pickles.load(memoryview(bytearray(answer)))

    def _call_in_jvm(self, method: str, arguments: bytes) -> Any:
        if caller.this_thread.blocked_deployment == self._deployment:
            raise RuntimeError(
                f"A method of {self._deployment} calls its own deployment, whose replicas run one method at a time."
                f" It could wait for itself. Call self.{method}(…), or set max_ongoing if the class is thread safe"
            )
        if self._handle is None or self._handle.connection is not current():
            self._handle = _change("handle", self._deployment, self._key)
        return _change("call", self._handle, method, arguments)


def _ask(question: str, *arguments: object) -> Any:
    return current().ask("library", "deployment", question, *arguments)


def _change(question: str, *arguments: object) -> Any:
    preview.refuse_change()
    with current().waiting():
        return _ask(question, *arguments)
