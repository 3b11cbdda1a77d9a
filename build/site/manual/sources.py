"""Collects the files that Sphinx reads: the pages of docs, and everything in the repository to which they link."""

import os
import re
from dataclasses import dataclass
from pathlib import Path

from manual import navigation, repository
from manual.diagrams import with_diagrams
from manual.markdown import PageError, replace_links
from manual.navigation import Entry, Section, toctree
from manual.tabs import with_tabs


@dataclass(frozen=True)
class GeneratedPage:
    """A page that only the site has. It joins the section of the navigation that `REFERENCE` names."""

    title: str
    path: str
    text: str


REFERENCE = "Reference"


class Sources:
    """`files` has the contents by their path in the site, and `mistakes` a line for each mistake in a page."""

    def __init__(self, root: Path, generated: list[GeneratedPage]) -> None:
        self.files: dict[Path, bytes] = {}
        self.mistakes: list[str] = []
        self._root = root
        self._docs = root / "docs"
        self._index = self._docs / "index.md"
        self._links: dict[Path, list[Path]] = {}  # the targets of each page
        self._pages = [file for file in repository.files_below(self._docs) if file.suffix == ".md"]
        self._found = list(self._pages)  # grows while the links are followed

        sections = navigation.read_sections(self._index.read_text(encoding="utf-8"))
        parts = [part for section in sections for part in (section, *section.groups)]
        self._listed = {self._resolve(self._docs, entry.path) for part in parts for entry in part.entries}
        for source in self._found:
            try:
                self._add(source)
            except PageError as mistake:
                self._report(source, str(mistake))
        self._check_navigation()
        if not self.mistakes:
            self._add_navigation(sections, generated)

    def _add(self, source: Path) -> None:
        place = self._place(source)
        if source.is_dir():
            text = self._convert(repository.folder_page(source, self._root), source)
        elif source.suffix == ".md":
            text = self._convert(source.read_text(encoding="utf-8"), source)
        elif place.suffix == ".md":
            text = repository.file_page(source, self._root)
        else:
            self.files[place] = source.read_bytes()
            return
        if source not in self._listed and source != self._index:
            # Sphinx calls a page outside the sidebar an orphan. The search covers only the manual.
            text = "---\norphan: true\n" + ("" if source in self._pages else "no-search: true\n") + "---\n" + text
        self.files[place] = text.encode()

    def _convert(self, text: str, source: Path) -> str:
        return with_diagrams(with_tabs(replace_links(text, lambda link: self._follow(source, link))))

    def _follow(self, source: Path, link: str) -> str:
        """Notes the link's target as a further source, and returns the link as the site needs it."""
        target = self._resolve(source if source.is_dir() else source.parent, link)
        if not target.is_relative_to(self._root) or not target.exists():
            self._report(source, f"The link to {link} leads to no file of the repository. Correct it.")
            return link
        self._links.setdefault(source, []).append(target)
        if target not in self._found:
            self._found.append(target)
        return os.path.relpath(self._place(target), self._place(source).parent)

    def _resolve(self, folder: Path, link: str) -> Path:
        """A link to a folder of the manual means the folder's index."""
        target = Path(os.path.normpath(folder / link))
        return next((page for page in (target / "index.md", target / "README.md") if page in self._pages), target)

    def _place(self, source: Path) -> Path:
        inside = source.is_relative_to(self._docs)
        place = source.relative_to(self._docs) if inside else "repository" / source.relative_to(self._root)
        if source.is_dir():
            return place / "index.md"
        if source.suffix != ".md" and repository.is_shown_as_text(source):
            return place.with_name(place.name + ".md")
        return place

    def _check_navigation(self) -> None:
        """A README in the navigation is the index of its folder, and stands for the pages there that it links to."""
        reached = {self._index, *self._listed}
        for readme in self._listed:
            if readme.name == "README.md":
                reached.update(page for page in self._links.get(readme, []) if page.parent == readme.parent)
        for page in self._pages:
            if page not in reached:
                self._report(page, "The navigation lacks this page. Give it a row in a table of docs/index.md.")

    def _add_navigation(self, sections: list[Section], generated: list[GeneratedPage]) -> None:
        for section in sections:
            entries = self._entries(section) + [self._add_group(group) for group in section.groups]
            if section.title == REFERENCE:
                entries += [Entry(page.title, page.path) for page in generated]
            self.files[Path("index.md")] += toctree(entries, section.title).encode()
        self.files.update({Path(page.path): page.text.encode() for page in generated})

    def _add_group(self, group: Section) -> Entry:
        """A group gets a page with its part of the index, which the sidebar can fold."""
        path = "about-" + re.sub(r"\W+", "-", group.title.lower()) + ".md"
        text = f"---\nno-search: true\n---\n# {group.title}\n{self._convert(group.text, self._index)}"
        self.files[Path(path)] = (text + toctree(self._entries(group))).encode()
        return Entry(group.title, path)

    def _entries(self, section: Section) -> list[Entry]:
        return [Entry(entry.title, self._follow(self._index, entry.path)) for entry in section.entries]

    def _report(self, source: Path, mistake: str) -> None:
        self.mistakes.append(f"{source.relative_to(self._root)}: {mistake}")
