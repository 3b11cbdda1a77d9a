"""Uploads a YAML file with its folder, and waits for the job that applies it."""

import sys
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from mobula._client.api import Api, path_of
from mobula._client.archive import pack
from mobula._errors import DefinitionError, Mistake
from mobula._settings import preview
from mobula._values.plain import json_bytes, to_json

_INPUT_FILE = ".mobula-input.json"
"""`DefinitionCommand` reads it in Java."""
_QUIET_SECONDS = 15


class Upload:
    """A file, and the folder that travels with it. The default is the file's own folder."""

    def __init__(self, api: Api, file: Path, folder: Path | None) -> None:
        file = file.resolve(strict=True)
        self._api, self._folder = api, (folder or file.parent).resolve()
        if not file.is_relative_to(self._folder):
            raise ValueError(
                f"{file} is not in the uploaded folder {self._folder}. Move it, or change connect(folder=…)"
            )
        self._name = file.relative_to(self._folder).as_posix()

    def start(self, input: Mapping[str, object] | None, query: Mapping[str, str | None]) -> str:
        """Returns the id of the run."""
        given = None if input is None else to_json(dict(input), "The input", converts=True)
        files = {} if given is None else {_INPUT_FILE: json_bytes(given)}
        if preview.is_on():
            preview.end(self._outcome("preview", files, query)["notes"])
        return str(_with_notes_printed(self._outcome("start", files, query))["run"])

    def register(self) -> None:
        _with_notes_printed(self._outcome("register", {}, {}))

    def deploy(self) -> None:
        _with_notes_printed(self._outcome("deploy", {}, {}))

    def _outcome(self, action: str, files: Mapping[str, bytes], query: Mapping[str, str | None]) -> Any:
        with pack(self._folder, files) as archive:
            outcome = self._api.change("POST", "/definitions", archive, action=action, file=self._name, **query)
        told_at = time.monotonic()
        while outcome["state"] == "running":
            if time.monotonic() - told_at > _QUIET_SECONDS:
                last = "".join(f" Its last line: {line}" for line in outcome["output"][-1:])
                text = f"mobula: Waiting for {outcome['id']} to {action} {self._name}.{last}"
                print(text, file=sys.stderr, flush=True)
                told_at = time.monotonic()
            outcome = self._api.get(path_of("definitions", outcome["id"]), waitMillis=5000)
        if outcome["state"] == "failed":
            raise _refusal(outcome)
        return outcome


def _with_notes_printed(outcome: Mapping[str, Any]) -> Mapping[str, Any]:
    for line in outcome["notes"]:
        print(f"mobula: {line.removeprefix('mobula: ')}", file=sys.stderr)
    return outcome


def _refusal(outcome: Mapping[str, Any]) -> DefinitionError:
    mistakes = [Mistake(*(one[field] for field in Mistake._fields)) for one in outcome["mistakes"]]
    lines = [f"{file}:{line}:{column}: {text}" for file, line, column, text in mistakes]
    if "message" in outcome:
        lines.append(outcome["message"])
    return DefinitionError(outcome["code"], "\n".join(lines or outcome["output"]), mistakes)
