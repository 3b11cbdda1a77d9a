"""`deploy`, and the deployments of the cluster or the embedded node. Stored code names these classes."""

import dataclasses
import os
import re
import time
from collections.abc import Mapping, Sequence
from typing import Any

from mobula._errors import MobulaError
from mobula._flow import inputs
from mobula._libraries import preview
from mobula._libraries.fitting import TrainResult
from mobula._libraries.handle import DeploymentHandle, newest_url
from mobula._libraries.results import SweepResults, TrialResult
from mobula._libraries.script import Code, Needs, Script, value_of
from mobula._protocol import caller
from mobula._protocol.messages import Held
from mobula._remote.code import Constant
from mobula._remote.options import text
from mobula._remote.program import current
from mobula._values import models, pickles

_POLL_SECONDS = 1


def deploy(
    name: str,
    cls: Code,
    /,
    *,
    with_: Mapping[str, object] | None = None,
    listen: Mapping[str, object] | None = None,
    preload: Sequence[str] = (),
    **options: Any,
) -> "Service":
    """Deploys a class, and returns when it serves. A cluster keeps serving when this program ends.

    The options are the keys of a deployment, with `_` for `-`. The option `model` becomes the first argument of the
    constructor. It may be any object or a ref, or else a path or the name of a registered model.

    Args:
        with_: further arguments of the constructor. A ref arrives as its value.
        listen: default: the cluster's listeners, or else a new one on port 8000 of the loopback address.
        preload: modules that a node imports once, and not for each replica.
    """
    preview.refuse_change()
    script = Script(cls, outlives_program=True)
    script.add_arguments(with_)
    if not isinstance(options.get("model", ""), str | os.PathLike):
        script.add_model(_model_object(name, options.pop("model")))
    paths = _make_paths_absolute(options)
    file = inputs.deployment_file(text("The name", name), script.target, options, listen)
    entry = {"name": name, "text": file.decode()}
    script.start("deploy", Needs(None, preload, paths), entry)
    return Service(name)


def _model_object(name: str, model: object) -> object:
    """The results of a sweep, a trial or a training run stand for their checkpoint."""
    if isinstance(model, SweepResults):
        model = model.best
    if isinstance(model, TrialResult | TrainResult):
        model = model.checkpoint
    if model is None:
        raise ValueError(f"The model of {name} is None. Let the trials or the ranks report a checkpoint")
    models.refuse_folder_address(model)
    return model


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


def get_service(name: str) -> "Service":
    """Finds a deployment, also from a task, a trial or a route. Raises MobulaError if there is none."""
    service = Service(text("The name", name))
    service.status()
    return service


@dataclasses.dataclass(frozen=True)
class Service(Constant):
    """A deployment, from `deploy` or `get_service`. It can be passed to any other work, and so can its handles."""

    name: str

    def url(self) -> str:
        """The address of the newest listener. Add the path of a route."""
        return newest_url(self.name, _ask("listeners"))

    def handle(self, *, key: str | None = None) -> DeploymentHandle:
        """Has the methods of the deployed class: `handle().predict(rows)`. The key chooses the replica or object."""
        return DeploymentHandle(_Calls(self.name, None if key is None else text("The key", key)))

    def status(self) -> dict[str, Any]:
        """Its `state`, `version`, `replicas`, `routes` and `traffic`."""
        if (status := _ask("status", self.name)) is None:
            raise MobulaError("NOT_FOUND", f"There is no deployment {self.name}. `mobula serve status` lists them")
        return dict(status)

    def wait(self) -> None:
        """Blocks until the deployment is removed. Without a cluster, this keeps the program serving until Ctrl-C."""
        while _ask("status", self.name) is not None:
            time.sleep(_POLL_SECONDS)

    def promote(self, percent: int = 100) -> None:
        """Lets the canary or shadow answer this share of the requests. With 100, it replaces the other version."""
        _change("promote", self.name, percent)

    def rollback(self) -> None:
        """Ends a canary or shadow, or else returns to the previous version."""
        _change("rollback", self.name)

    def remove(self) -> None:
        """Removes it after its open requests."""
        _change("remove", self.name)


class _Calls:
    def __init__(self, deployment: str, key: str | None) -> None:
        self._deployment, self._key = deployment, key
        self._handle: Held | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        return _Calls, (self._deployment, self._key)

    def __call__(self, method: str, /, *args: object, **kwargs: object) -> Any:
        if caller.this_thread.blocked_deployment == self._deployment:
            raise RuntimeError(
                f"A method of {self._deployment} calls its own deployment, whose replicas run one method at a time."
                f" It could wait for itself. Call self.{method}(…), or set max_ongoing if the class is thread safe"
            )
        if self._handle is None or self._handle.connection is not current():
            self._handle = _change("handle", self._deployment, self._key)
        arguments = tuple(map(value_of, args)), {name: value_of(one) for name, one in kwargs.items()}
        answer = _change("call", self._handle, method, pickles.for_handle(arguments, f"The arguments of {method}"))
        return pickles.load(memoryview(bytearray(answer)))


def _ask(question: str, *arguments: object) -> Any:
    return current().ask("library", "deployment", question, *arguments)


def _change(question: str, *arguments: object) -> Any:
    preview.refuse_change()
    with current().waiting():
        return _ask(question, *arguments)
