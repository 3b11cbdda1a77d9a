"""The client writes a sweep, a training run or a deployment as a file, which its user never sees.

A sweep or a training run is the only step of that file's workflow. So it has two ids: `fit-1` for the workflow's run,
and `sweep.fit-1` for the run that its step starts. The client shows the first, and accepts both.
"""

import re
from collections.abc import Mapping
from typing import Any

from mobula._client.api import Api, path_of

NAME = "mobula-client.yaml"
"""`ClientFile` reads it in Java, to name the job."""

_KINDS = {"sweep": "sweeps", "train": "training"}

_MEANINGS = {
    r"\.mobula-globals\.json": "the command line or a global that the code reads",
    r"\.mobula-program\.json": "a setting of the program (env, secrets, the interpreter or the level of logging)",
    r"\.mobula-input\.json|\.mobula/inputs/\d+": "the input",
    r"\.mobula-cloudpickle\.zip": "the version of cloudpickle",
    re.escape(NAME): "the call",
}


def defines(details: Mapping[str, Any]) -> bool:
    """Whether these are the details of a run of this file."""
    return str(details.get("definedIn", "")).rpartition("/")[2] == NAME


def outer_id(api: Api, id: str) -> str:
    """Turns `sweep.fit-1` into `fit-1`. Any other id stays, also that of a sweep which a retry has replaced."""
    kind = _KINDS.get(id.partition(".")[0])
    parent = kind and api.get(path_of("runs", id))["run"].get("parent")
    if not (kind and parent and defines(api.get(path_of("runs", parent)))):
        return id
    newest = api.get(path_of(kind), parent=parent, limit=1)["items"]
    return str(parent) if [one["run"]["id"] for one in newest] == [id] else id


def with_outer_id(text: str, run: Mapping[str, Any]) -> str:
    """Replaces the ids of the runs that the step of this run has started."""
    return re.sub(rf"\b(sweep|train)\.({re.escape(run['workflow'])}|\1)-\d+\b", lambda _: str(run["id"]), text)


def without_file_names(text: str) -> str:
    """Replaces the names of the files that the client adds to an upload."""
    for name, meaning in _MEANINGS.items():
        text = re.sub(rf"(the file )?({name})(:\d+:\d+)?", meaning, text)
    return text
