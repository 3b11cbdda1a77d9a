from __future__ import annotations

import asyncio
import itertools
import os
import pathlib
import sys
import threading

import mobula


class Shop:
    def __init__(self, folder=None, *, marks="", word="plain"):
        self.marks = pathlib.Path(marks)
        self.facts = {"word": word, "pid": os.getpid(), "mark": os.environ.get("MARK")}
        if folder:
            self.facts["weights"] = pathlib.Path(folder, "weights.txt").read_text()
            self.facts["notes"] = pathlib.Path(mobula.deployment_file("notes.txt")).read_text()
        self.pair = threading.Barrier(2)
        self.async_pair = asyncio.Event()
        self.gate = threading.Event()

    def about(self):
        return self.facts

    def half(self, row):
        if row == "exit":
            sys.exit(3)
        if row == "nan":
            return [float("nan")]
        if row["n"] % 2:
            raise mobula.BadInput(f"{row['n']} is odd")
        return {"half": row["n"] // 2}

    def halves(self, rows):
        return [self.half(row) | {"of": len(rows)} for row in rows]

    def search(self, text: str, tags: list[int], top=3, exact: bool | None = None):
        return [text, tags, top, exact]

    def mirror(self, image: mobula.Media):
        return mobula.Media(image.type, image.data[::-1])

    def sizes(self, bodies: list[bytes]):
        return map(len, bodies)

    def flat(self, lists):
        return [item for items in lists for item in items]

    def upload(self, form: mobula.Form):
        return [form.text("note"), form.all("note")[0].file_name]

    def meet(self):
        return self.pair.wait(30) < 2

    async def meet_async(self, first: bool):
        if first:
            await self.async_pair.wait()
        self.async_pair.set()
        return True

    def letters(self, word):
        for letter in word:
            yield {"a": "ä", "b": 2}[letter]

    def endless(self):
        try:
            yield from itertools.count()
        finally:
            (self.marks / "endless").touch()

    async def stuck(self):
        try:
            yield 0
            await asyncio.Event().wait()
        finally:
            (self.marks / "stuck").touch()

    def slow(self):
        with open(self.marks / "slow", "a") as log:
            log.write("x")
        self.gate.wait()

    def crash_once(self, rows):
        try:
            (self.marks / "crashed").touch(exist_ok=False)
        except FileExistsError:
            return rows
        os.abort()

    def check_health(self):
        if (self.marks / f"sick-{os.getpid()}").exists():
            raise RuntimeError("sick")

    def close(self):
        (self.marks / f"closed-{os.getpid()}").touch()
