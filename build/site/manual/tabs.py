"""Turns the fenced blocks between the lines `<!-- tabs -->` and `<!-- /tabs -->` into tabs."""

import re
import textwrap

from manual.markdown import FENCE, PageError, fenced

_TITLES = {"yaml": "YAML", "json": "JSON", "xml": "XML", "sql": "SQL", "hocon": "HOCON", "sh": "Shell"}
_MARK = re.compile(r"^(?P<indent> *)<!-- (?P<closes>/?)tabs --> *$", re.MULTILINE)
_UNPAIRED = "The marks of tabs are not in pairs. Close each <!-- tabs --> with one <!-- /tabs -->."


def with_tabs(text: str) -> str:
    blocks = [range(*block.span()) for block in FENCE.finditer(text)]
    marks = [mark for mark in _MARK.finditer(text) if not any(mark.start() in block for block in blocks)]
    if [mark["closes"] for mark in marks] != ["", "/"] * (len(marks) // 2):
        raise PageError(_UNPAIRED)
    parts = []
    start = 0
    for opening, closing in zip(marks[::2], marks[1::2], strict=True):
        tabs = _tab_set(textwrap.dedent(text[opening.end() : closing.start()]))
        parts += [text[start : opening.start()], textwrap.indent(tabs, opening["indent"])]
        start = closing.end()
    return "".join(parts) + text[start:]


def _tab_set(group: str) -> str:
    if other := FENCE.sub("", group).strip():
        raise PageError(f"Tabs hold only fenced blocks. Move this text out of them: {other.splitlines()[0]}")
    blocks = list(FENCE.finditer(group))
    languages = [block["language"] for block in blocks]
    if not all(languages) or len(set(languages)) != len(languages) or not blocks:
        raise PageError(f"These tabs have the languages {languages}. Give each block a language of its own.")
    return fenced("{tab-set}", "".join(_tab(block["language"], block[0]) for block in blocks))


def _tab(language: str, block: str) -> str:
    """Tabs with the same `sync` switch together, so a reader chooses a language once."""
    return fenced(f"{{tab-item}} {_TITLES.get(language, language.capitalize())}", f":sync: {language}\n\n{block}")
