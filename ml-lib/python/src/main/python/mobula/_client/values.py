"""Reads results. The control API sends one line of JSON, and then the pickles and bytes that this line names."""

import json
from typing import Any

from mobula._client.api import Api, path_of
from mobula._errors import MobulaError
from mobula._names import register_main
from mobula._values import choices, pickles, sharing
from mobula._values.values import TAG

_KEYS_OF_SWEEPS = {"trial", "config", "metrics", "trials", "failed", "checkpoint"}


def read_result(api: Api, run: str, step: str | None, allow_pickle: bool) -> Any:
    _, content = api.download(path_of("runs", run, "value", "exact"), step=step)
    end = content.index(b"\n")
    blobs = memoryview(content)[end + 1 :]

    def restored(fields: dict[str, Any]) -> Any:
        if TAG not in fields:
            return message.linked(fields)
        kind, *more = fields[TAG]
        if kind == "dict":
            return dict(more[0])
        blob = blobs[more[0] : more[0] + more[1]]
        if kind == "bytes":
            return bytes(blob)
        return _loaded(blob, f"The result of {step or run} has a pickled {more[2]}", allow_pickle)

    with sharing.Message() as message:
        result = json.loads(content[:end], object_hook=restored)
    if type(result) is dict and result.keys() == _KEYS_OF_SWEEPS and type(result["config"]) is dict:
        result["config"] = choices.restored(result["config"])
    return result


def read_trial(trial: dict[str, Any]) -> dict[str, Any]:
    """Replaces the forms for tables, in which `None` and lists are texts."""
    if trial.pop("incomplete", False):
        raise MobulaError(
            "CONFLICT",
            f"The configuration or the metrics of {trial['id']} contain a secret or have more than 32,000 characters,"
            " so the list of trials lacks them. result() has those of the best trial."
            " Pass long values in with_, and choose among their names",
        )
    if "configJson" in trial:
        trial["config"] = choices.restored(json.loads(trial.pop("configJson")))
    if "metricsJson" in trial:
        trial["metrics"] = json.loads(trial.pop("metricsJson"))
    return trial


def _loaded(blob: memoryview, subject: str, allow_pickle: bool) -> Any:
    if not allow_pickle:
        raise MobulaError("CONFLICT", f"{subject}. If you trust the run, pass allow_pickle=True")
    register_main()
    try:
        return pickles.load(memoryview(bytearray(blob)))
    except ModuleNotFoundError as error:
        raise MobulaError(
            "PYTHON_VALUE_UNFIT",
            f"{subject}, and this program cannot load it: {error}. The cluster keeps the result."
            " Install the package here, and read it with client.run(id, allow_pickle=True)",
        ) from None
