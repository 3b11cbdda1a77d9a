from __future__ import annotations

import dataclasses
from collections.abc import Iterator

import mobula


@dataclasses.dataclass
class Note:
    id: int
    tags: list[str]


class Notes:
    def get(self, id: int, tag: list[str], top: int = 1) -> Note:
        """Returns one note."""
        return Note(id, tag[:top])

    def put(self, id: int, note, request: mobula.WebRequest, dry=False):
        if dry:
            return "dry"
        headers = {"Location": request.raw_path, "Set-Cookie": ["a=1", "b=2"]}
        return mobula.WebResponse(201, [id, note, request.header("X-USER")], headers=headers)

    def kind(self, note: Note):
        return type(note).__name__

    def kinds(self, notes: list[Note], top: int = 1):
        return [type(note).__name__ for note in notes]

    def scaled(self, values: list[float], scale: int = 1):
        return [value * scale for value in values]

    def twice(self, size: float):
        return 2 * size

    def act(self, id: int, force: bool = False):
        return [id, force]

    def remove(self):
        return mobula.WebResponse(204)

    def upload(self, name, form: mobula.Form):
        return [name, form.text("note")]

    async def anything(self, request: mobula.WebRequest, rest):
        return [request.method, rest, request.query(), request.json(), request.header("Authorization")]

    def header(self, name, value):
        return mobula.WebResponse(200, "a,b", headers={name: value})

    def created(self, rows):
        return [mobula.WebResponse(201, row) for row in rows]

    def lines(self, count: int) -> Iterator[mobula.WebResponse | bytes]:
        if not count:
            yield mobula.WebResponse(404, {"error": "none"})
            return
        yield mobula.WebResponse(206, headers={"Content-Type": "text/csv"})
        yield from [b"a\n"] * count

    def two_bodies(self, first, second):
        pass
