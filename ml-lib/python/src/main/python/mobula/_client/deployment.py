"""The requests to the control API behind the methods of `Deployment`."""

import io
from typing import Any

from mobula._client.api import Api, path_of
from mobula._errors import MobulaError
from mobula._names import register_main
from mobula._settings import preview


class DeploymentOverHttp:
    def __init__(self, api: Api, name: str, *, allow_pickle: bool) -> None:
        self._api, self._name, self._allow_pickle = api, name, allow_pickle
        self._path = path_of("deployments", name)

    def status(self) -> dict[str, Any] | None:
        try:
            return dict(self._api.get(self._path))
        except MobulaError as error:
            if error.code != "NOT_FOUND":
                raise
        return None

    def listeners(self) -> list[str]:
        return list(self._api.get(self._path)["listeners"])

    def promote(self, percent: int) -> None:
        self._api.change("POST", f"{self._path}/promote", percent=percent)

    def rollback(self) -> None:
        self._api.change("POST", f"{self._path}/rollback")

    def remove(self) -> None:
        self._api.change("DELETE", self._path)

    def call(self, key: str | None, method: str, arguments: bytes) -> bytes:
        if not self._allow_pickle:
            remedy = "If you trust the deployment, pass allow_pickle=True to Client.deployment()"
            raise MobulaError("CONFLICT", f"The answers of {self._name} are pickles. {remedy}")
        preview.refuse_change()
        register_main()
        return self._api.request("POST", f"{self._path}/call", {"method": method, "key": key}, io.BytesIO(arguments))[1]
