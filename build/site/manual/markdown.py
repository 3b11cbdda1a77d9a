"""Finds the fenced blocks and the links of a Markdown page."""

import re
from collections.abc import Callable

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
