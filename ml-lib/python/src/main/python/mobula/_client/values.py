"""Reads results, which the control API gives as JSON with the pickles inside."""

import base64
import json
from typing import Any

from mobula._client.api import Api, path_of
from mobula._errors import MobulaError

_GAP = "…"
"""The server begins a text with this in place of a part that it leaves out."""


def read_result(api: Api, run: str, step: str | None, allow_pickle: bool) -> Any:
    path = path_of("runs", run, "value")
    preview = api.get(path, step=step)
    if preview["complete"] and preview["type"] != "byte[]":
        return json.loads(preview["json"])
    disposition, content = api.download(f"{path}/download", step=step)
    if ".json" not in disposition[-7:]:
        return content if preview["type"] == "byte[]" else content.decode()
    return _restored(json.loads(content), f"The result of {step or run}", allow_pickle)


def _restored(value: Any, place: str, allow_pickle: bool) -> Any:
    match value:
        case {"type": str(kind), "bytes": {"base64": str(text)}} if len(value) == 2:
            if not allow_pickle:
                raise MobulaError(
                    "CONFLICT", f"{place} is a pickled {kind}. If you trust the run, pass allow_pickle=True"
                )
            from mobula._worker.pickles import load

            try:
                return load(memoryview(bytearray(base64.b64decode(text))))
            except ModuleNotFoundError as error:
                raise MobulaError(
                    "PYTHON_VALUE_UNFIT",
                    f"{place} is a {kind}, and this program cannot load it: {error}. The cluster keeps the result."
                    " Install the package here, and read it with client.run(id, allow_pickle=True)",
                ) from None
        case dict():
            return {
                _restored(key, place, False): _restored(item, f"{place}[{key!r}]", allow_pickle)
                for key, item in value.items()
            }
        case list():
            return [_restored(item, place, allow_pickle) for item in value]
        case str() if value == _GAP or value.startswith(_GAP + " "):
            raise MobulaError(
                "CONFLICT", f"{place} cannot be downloaded whole ({value:.100}). Let a step save it to a file"
            )
    return value
