"""A deployment, as the control API shows it."""

import contextlib
import functools
import io
from typing import Any

from mobula import _jupyter
from mobula._client.api import Api, path_of
from mobula._errors import MobulaError
from mobula._libraries import preview
from mobula._libraries.handle import DeploymentHandle, newest_url
from mobula._names import register_main, target_of
from mobula._values import pickles


class Deployment:
    """A model that the cluster serves."""

    def __init__(self, api: Api, name: str, *, allow_pickle: bool = False, is_by_value: bool = False) -> None:
        self.name = name
        self._api = api
        self._path = path_of("deployments", name)
        self._allow_pickle = allow_pickle
        self._is_by_value = is_by_value

    def __repr__(self) -> str:
        return f"Deployment({self.name!r})"

    def _repr_html_(self) -> str:
        return _jupyter.card(f"Deployment {self.name}", self._api.url + path_of("serving", self.name))

    def url(self) -> str:
        """The address of the newest listener. Add the path of a route."""
        return newest_url(self.name, self.status()["listeners"])

    def handle(self, *, key: str | None = None) -> DeploymentHandle:
        """Has the methods of the deployed class: `handle().predict(rows)`. The key chooses the replica or object."""
        if not self._allow_pickle:
            remedy = "If you trust the deployment, pass allow_pickle=True to Client.deployment()"
            raise MobulaError("CONFLICT", f"The answers of {self.name} are pickles. {remedy}")
        return DeploymentHandle(functools.partial(self._call, key))

    def status(self) -> dict[str, Any]:
        """Its state, replicas, versions and traffic. The key `candidate` describes a canary or shadow."""
        return dict(self._api.get(self._path))

    def promote(self, percent: int = 100) -> None:
        """Lets the canary or shadow answer this share of the requests. Needs the role admin.

        With 100, it replaces the version that serves, and the call returns when it has.
        """
        self._api.change("POST", f"{self._path}/promote", percent=percent)

    def rollback(self) -> None:
        """Ends a canary or shadow, or else returns to the previous version. Needs the role admin."""
        self._api.change("POST", f"{self._path}/rollback")

    def remove(self) -> None:
        """Removes it after its open requests. Needs the role admin."""
        self._api.change("DELETE", self._path)

    def _call(self, key: str | None, method: str, /, *args: object, **kwargs: object) -> Any:
        preview.refuse_change()
        with contextlib.nullcontext() if self._is_by_value else pickles.naming_main(target_of):
            body = io.BytesIO(pickles.for_handle((args, kwargs), f"The arguments of {method}"))
        _, answer = self._api.request("POST", f"{self._path}/call", {"method": method, "key": key}, body)
        register_main()
        return pickles.load(memoryview(bytearray(answer)))
