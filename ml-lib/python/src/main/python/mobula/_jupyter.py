"""HTML for notebooks. It has no scripts and no colours of its own, and escapes each text."""

import sys
from collections.abc import Callable, Iterable, Sequence
from html import escape
from typing import Any, NamedTuple

_MAX_TRIALS = 20
_MAX_CELL_CHARS = 200


class Progress(NamedTuple):
    """How far the steps of one name, a sweep, a training run, a map or a wait are."""

    name: str
    text: str
    done: int
    total: int | None


class Trials(list[dict[str, Any]]):
    """A list that a notebook shows as a table."""

    def __init__(self, trials: Iterable[dict[str, Any]] = (), url: str | None = None) -> None:
        super().__init__(trials)
        self._url = url

    def _repr_html_(self) -> str:
        shown = self[:_MAX_TRIALS]
        columns = dict.fromkeys((part, name) for part in ("config", "metrics") for one in shown for name in one[part])
        head = _row("th", map(_text, ["trial", "status", *(name for _, name in columns)]))
        rows = ([one["id"], one["status"], *(one[part].get(name, "") for part, name in columns)] for one in shown)
        body = "".join(_row("td", map(_text, row)) for row in rows)
        title = f"{len(shown)} of {len(self):,} trials"
        return card(title, self._url, f"<table><thead>{head}</thead><tbody>{body}</tbody></table>")


def card(title: str, url: str | None, html: str = "") -> str:
    """Its classes keep MathJax from taking the text between two dollar signs for a formula."""
    link = f' · <a href="{escape(url)}" target="_blank" rel="noopener">dashboard</a>' if url else ""
    return f'<div class="tex2jax_ignore mathjax_ignore"><p><b>{escape(title)}</b>{link}</p>{html}</div>'


def progress_table(parts: Sequence[Progress]) -> str:
    rows = "".join(_row("td", [_text(part.name), _bar(part), _text(part.text)]) for part in parts)
    return f"<table><tbody>{rows}</tbody></table>"


def is_in_kernel() -> bool:
    ipython = sys.modules.get("IPython")
    return ipython is not None and getattr(ipython.get_ipython(), "kernel", None) is not None


def new_output() -> Callable[[str, str], None] | None:
    """Adds an output to the running cell, and returns the function that sets its HTML and its plain text.

    Returns None outside a kernel of Jupyter.
    """
    if not is_in_kernel():
        return None
    output = sys.modules["IPython"].display.display({"text/plain": ""}, raw=True, display_id=True)
    return lambda html, text: output.update({"text/html": html, "text/plain": text}, raw=True)


def _bar(part: Progress) -> str:
    return f'<progress value="{part.done:d}" max="{part.total:d}"></progress>' if part.total else ""


def _row(tag: str, cells: Iterable[str]) -> str:
    return "<tr>" + "".join(f'<{tag} style="text-align: left">{cell}</{tag}>' for cell in cells) + "</tr>"


def _text(value: object) -> str:
    text = f"{value:.6g}" if isinstance(value, float) else str(value)
    return escape(text[:_MAX_CELL_CHARS] + "…" * (len(text) > _MAX_CELL_CHARS))
