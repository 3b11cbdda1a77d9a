"""Finds the fenced blocks and the links of a Markdown page, and writes the parts of generated pages."""

import json
import re
from collections.abc import Callable, Iterable

FENCE = re.compile(
    r"^(?P<indent> *)(?P<marks>`{3,})(?P<language>[^`\s]*)[^`\n]*\n(?P<code>.*?)^ *(?P=marks)`* *$",
    re.MULTILINE | re.DOTALL,
)
_CODE_OR_LINK = re.compile(r"(?P<marks>`+).+?(?P=marks)|\]\((?![a-z]+:)(?P<path>[^)\s#]+)(?P<anchor>#[^)\s]*)?\)")


class PageError(Exception):
    """A mistake in a page. The message names the remedy."""


def replace_links(text: str, new_path: Callable[[str], str]) -> str:
    """Replaces the path of each relative link and image. Code stays as it is."""

    def replace(found: re.Match[str]) -> str:
        return f"]({new_path(found['path'])}{found['anchor'] or ''})" if found["path"] else found[0]

    parts = []
    start = 0
    for block in FENCE.finditer(text):
        parts += [_CODE_OR_LINK.sub(replace, text[start : block.start()]), block[0]]
        start = block.end()
    return "".join(parts) + _CODE_OR_LINK.sub(replace, text[start:])


def fenced(opening: str, content: str) -> str:
    """Puts the content into a fence that is longer than any fence in it."""
    marks = "`" * max(3, max(map(len, re.findall("`+", content)), default=0) + 1)
    content = content.removesuffix("\n")
    return f"{marks}{opening}\n{content}\n{marks}\n"


def table(subject: str, rows: Iterable[tuple[str, str, str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |\n" for row in rows]
    return f"| {subject} | type | meaning |\n|---|---|---|\n{''.join(lines)}\n" if lines else ""


def code(value: object) -> str:
    return f"`{value if isinstance(value, str) and value else json.dumps(value)}`"


def prose(text: str) -> str:
    """Makes one line, in which `<name>` outside code is no HTML."""
    return re.sub(r"`[^`]*`|<", lambda found: "&lt;" if found[0] == "<" else found[0], " ".join(text.split()))
