"""Draws the state diagrams during the build. A forge draws them with Mermaid, which the site does not load."""

import re

from manual.markdown import FENCE, PageError, fenced

_TRANSITION = re.compile(r"(\w+|\[\*\]) --> (\w+|\[\*\])")
_STYLE = """
    bgcolor=transparent
    node [shape=box style="rounded,filled" fillcolor="#dcebf7" color="#2c6da3" fontname=Helvetica fontsize=11]
    edge [color="#7b8794" arrowsize=0.7]
"""
_POINT = '[shape=point width=0.15 color="#7b8794" fillcolor="#7b8794"]'


def with_diagrams(text: str) -> str:
    def replace(block: re.Match[str]) -> str:
        return fenced("{raw} html", _svg(as_dot(block["code"]))) if block["language"] == "mermaid" else block[0]

    return FENCE.sub(replace, text)


def as_dot(mermaid: str) -> str:
    """Translates a state diagram that has only transitions, as `Transitions` writes it, for Graphviz."""
    lines = [line.strip() for line in mermaid.strip().splitlines()]
    if lines[:1] != ["stateDiagram-v2"]:
        raise PageError("The site draws only Mermaid's stateDiagram-v2. Save other diagrams as SVG in docs/images.")
    statements = []
    for line in lines[1:]:
        transition = _TRANSITION.fullmatch(line)
        if not transition:
            raise PageError(f"The site cannot draw '{line}'. Write each line of a diagram as FROM --> TO.")
        source, target = transition[1].replace("[*]", "(start)"), transition[2].replace("[*]", "(end)")
        statements += [f'"{state}" {_POINT}' for state in (source, target) if state.startswith("(")]
        statements.append(f'"{source}" -> "{target}"')
    return "digraph states {" + _STYLE + "\n".join(statements) + "\n}"


def _svg(dot: str) -> str:
    import pygraphviz  # Only the site's environment has it, and the unit tests run in another.

    document: str = pygraphviz.AGraph(string=dot).draw(format="svg", prog="dot").decode()
    return f'<div class="diagram">{document[document.index("<svg") :]}</div>'
