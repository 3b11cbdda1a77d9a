"""The types of the inputs, results and errors of a deployed class."""

from __future__ import annotations

from typing import NamedTuple

_files: dict[str, str] = {}


class BadInput(ValueError):
    """Refuses a request: the client gets status 400 with this message."""

    __module__ = "mobula"


class Media(NamedTuple):
    """A body that is not JSON, such as `Media("image/png", data)`."""

    type: str
    data: bytes


class Part(NamedTuple):
    """One field or file of a form. The client chooses `file_name`, so do not use it as a path."""

    name: str
    file_name: str | None
    content: Media


class Form(NamedTuple):
    """The fields and files of an HTML form, in the order of the request."""

    parts: list[Part]

    def all(self, name: str) -> list[Part]:
        """Returns all parts with this name, for fields that may be missing or repeated."""
        return [part for part in self.parts if part.name == name]

    def file(self, name: str) -> Media:
        """Returns the content of a file. Raises `BadInput` if it is missing or repeated."""
        found = self.all(name)
        if len(found) != 1:
            raise BadInput(f'Field "{name}" is {"repeated" if found else "missing"}')
        return found[0].content

    def text(self, name: str) -> str:
        """Returns the text of a field. Raises `BadInput` if it is missing, repeated or not UTF-8."""
        try:
            return self.file(name).data.decode()
        except UnicodeDecodeError:
            raise BadInput(f'Field "{name}" is not text in UTF-8') from None


def deployment_file(name: str) -> str:
    """Returns the path of this replica's copy of a file or folder that the deployment lists under `files`."""
    if name not in _files:
        raise FileNotFoundError(f'The deployment has no file "{name}". Its files: {sorted(_files)}')
    return _files[name]
