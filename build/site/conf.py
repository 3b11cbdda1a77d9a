"""The settings of Sphinx. `manual.build` gives it the pages."""

import gc
import re
from pathlib import Path
from typing import Any

from docutils import nodes
from docutils.transforms import Transform

gc.set_threshold(200_000)  # The trees of all pages stay alive, so frequent collections only cost time.

project = html_title = "Mobula"
extensions = ["myst_parser", "sphinx_design", "sphinx.ext.autodoc", "sphinx.ext.napoleon"]
source_suffix = {".md": "markdown"}

# A page must mean the same here as on a forge.
myst_disable_syntax = ["myst_role", "myst_line_comment", "myst_target", "myst_block_break"]
myst_heading_anchors = 6
smartquotes = False
highlight_language = "none"
suppress_warnings = ["misc.highlighting_failure"]  # Fragments and unknown languages are shown without colours.

default_role = "code"
autodoc_member_order = "bysource"
autodoc_mock_imports = ["joblib", "pytest"]
autodoc_preserve_defaults = True
toc_object_entries_show_parents = "hide"

html_theme = "furo"
html_theme_options = {
    "top_of_page_buttons": [],
    "light_css_variables": {"color-brand-primary": "#1f5f96", "color-brand-content": "#1f5f96"},
    "dark_css_variables": {"color-brand-primary": "#7db8ea", "color-brand-content": "#7db8ea"},
}
html_static_path = ["static"]
html_css_files = ["site.css"]
html_search_scorer = str(Path(__file__).with_name("scorer.js"))
html_copy_source = html_use_index = html_domain_indices = html_show_copyright = html_show_sphinx = False


class GitHubAnchors(Transform):
    """Gives each heading the anchor that GitHub gives it, in place of that of docutils."""

    default_priority = 710  # after MyST has made the anchors, and before it resolves the links

    def apply(self, **_: object) -> None:
        for section in self.document.findall(nodes.section):
            if slug := section.get("slug"):
                section["ids"] = [slug]
                line, _id, title = self.document.myst_slugs[slug]
                self.document.myst_slugs[slug] = (line, slug, title)


_sidebars: dict[tuple[str, int], str] = {}


def share_sidebar(app: Any, page: str, _template: str, context: dict[str, Any], _tree: object) -> None:
    """Most pages are not in the sidebar. Their sidebars differ only in the relative paths, and are slow to make."""
    if "orphan" in app.env.metadata.get(page, {}) and "/" in page:
        key = (page.partition("/")[0], page.count("/"))
        make = context["toctree"]
        context["toctree"] = lambda **options: _sidebars.get(key) or _sidebars.setdefault(key, make(**options))


def drop_field_numbers(_app: Any, _kind: str, _name: str, _member: object, _options: object, lines: list[str]) -> None:
    """Python gives each field of a named tuple a docstring that says nothing."""
    lines[:] = [line for line in lines if not line.startswith("Alias for field number")]


_MADE_BY_MOBULA = re.compile(
    r".*\.(Actor(Class|Handle|Method|sByKey)|AskedTrial|Client|Deployment(Handle)?|KeyHandle|ObjectRef(Generator)?"
    r"|PlacementGroup|Run|StartedStep|Steps|TestKit|TestRun|Trial|Worker)"
)
"""The classes whose constructors are internal."""


def mend_signature(_app: Any, _kind: str, name: str, *rest: Any) -> tuple[str | None, str | None]:
    """Autodoc writes a `ParamSpec` as `~P`, which Sphinx then cannot parse."""
    if _MADE_BY_MOBULA.fullmatch(name):
        return "", None
    *_, signature, result = rest
    if signature:
        signature = re.sub(r"(\w*args): ~typing\.~P\b", r"\1: P.\1", signature).replace("~P", "P")
    return signature, result


def setup(app: Any) -> None:
    app.connect("autodoc-process-signature", mend_signature)
    app.connect("autodoc-process-docstring", drop_field_numbers)
    app.connect("html-page-context", share_sidebar, priority=400)  # before the theme reads it
    app.add_transform(GitHubAnchors)
