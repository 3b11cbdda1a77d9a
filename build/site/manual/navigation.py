"""Reads the navigation from the tables of docs/index.md, so that the repository and the site have one index."""

import re
from dataclasses import dataclass, field

from manual.markdown import PageError, fenced

MARK = "<!-- navigation -->"
_ROW = re.compile(r"\| \[(?P<title>[^]]+)\]\((?P<path>[^)#]+)\) \|")


@dataclass(frozen=True)
class Entry:
    title: str
    path: str


@dataclass
class Section:
    """A heading of the index. A heading of the second level has its headings of the third level as `groups`."""

    title: str
    text: str = ""
    entries: list[Entry] = field(default_factory=list)
    groups: list["Section"] = field(default_factory=list)


def read_sections(index: str) -> list[Section]:
    """Each row after `MARK` whose first cell is a link is an entry."""
    sections: list[Section] = []
    _, _, listing = index.partition(MARK)
    if not listing.lstrip().startswith("## "):
        raise PageError(f"The navigation was not found. Put the line {MARK} before its first heading.")
    for line in listing.lstrip().splitlines():
        if line.startswith("## "):
            current = Section(line.removeprefix("## "))
            sections.append(current)
        elif line.startswith("### "):
            current = Section(line.removeprefix("### "))
            sections[-1].groups.append(current)
        else:
            current.text += line + "\n"
            if row := _ROW.match(line):
                current.entries.append(Entry(row["title"], row["path"]))
    return sections


def toctree(entries: list[Entry], caption: str | None = None) -> str:
    options = ":hidden:\n" + (f":caption: {caption}\n" if caption else "")
    return "\n" + fenced("{toctree}", options + "\n" + "\n".join(f"{each.title} <{each.path}>" for each in entries))
