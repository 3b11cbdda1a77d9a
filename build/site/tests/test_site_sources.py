"""Which files the site of a small repository gets, and which mistakes stop it."""

from pathlib import Path

import pytest

from manual.repository import MAX_FOLDER_FILES
from manual.sources import GeneratedPage, Sources

INDEX = "# Top\n\n<!-- navigation -->\n\n## Reference\n\n| page | subject |\n|---|---|\n| [First](a.md) | a |\n"


def collect(root: Path, files: dict[str, str], generated: list[GeneratedPage] | None = None) -> Sources:
    for name, text in ({"docs/index.md": INDEX, "docs/a.md": "# A\n"} | files).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    return Sources(root, generated or [])


def page(sources: Sources, name: str) -> str:
    assert sources.mistakes == []
    return sources.files[Path(name)].decode()


def test_the_navigation_has_the_rows_the_groups_and_the_generated_pages(tmp_path: Path) -> None:
    index = INDEX + "\n### Big data\n\n| [Log](../CHANGELOG.md) | see [a](a.md) |\n"
    generated = [GeneratedPage("API", "api.md", "# API")]
    sources = collect(tmp_path, {"docs/index.md": index, "CHANGELOG.md": "# Log\n"}, generated)
    assert ":caption: Reference\n\nFirst <a.md>\nBig data <about-big-data.md>\nAPI <api.md>\n" in page(
        sources, "index.md"
    )
    assert "\n\nLog <repository/CHANGELOG.md>\n```" in page(sources, "about-big-data.md")
    assert page(sources, "repository/CHANGELOG.md") == "# Log\n"
    assert page(sources, "api.md") == "# API"


def test_a_link_out_of_docs_leads_to_pages_of_the_folder_and_its_files(tmp_path: Path) -> None:
    sources = collect(
        tmp_path,
        {
            "docs/a.md": "# A\n[demo](../demo)",
            "demo/README.md": "# Demo\n[back](../docs/a.md#a)\n",
            "demo/src/Main.java": "class Main {}\n",
            "demo/weights.bin": "\0",
            "demo/target/Main.class": "",
        },
    )
    assert "[demo](repository/demo/index.md)" in page(sources, "a.md")
    assert "[back](../../a.md#a)" in page(sources, "repository/demo/index.md")
    assert page(sources, "repository/demo/index.md").endswith(
        "\n\n- [`src/Main.java`](src/Main.java.md)\n- [`weights.bin`](weights.bin)\n"
    )
    assert "```java\nclass Main {}\n```" in page(sources, "repository/demo/src/Main.java.md")
    assert page(sources, "repository/demo/weights.bin") == "\0"


def test_a_page_that_is_only_linked_is_missing_from_the_navigation(tmp_path: Path) -> None:
    sources = collect(tmp_path, {"docs/a.md": "# A\n[b](b.md)", "docs/b.md": "# B\n"})
    assert sources.mistakes == ["docs/b.md: The navigation lacks this page. Give it a row in a table of docs/index.md."]


def test_the_readme_of_a_folder_stands_for_the_pages_that_it_lists_there(tmp_path: Path) -> None:
    files = {"docs/index.md": INDEX + "| [ADRs](adr) | b |\n", "docs/adr/README.md": "[1](1.md) [b](../b.md)"}
    sources = collect(tmp_path, files | {"docs/adr/1.md": "", "docs/adr/2.md": "", "docs/b.md": ""})
    assert [mistake.partition(":")[0] for mistake in sources.mistakes] == ["docs/adr/2.md", "docs/b.md"]


@pytest.mark.parametrize("link", ["gone.md", "../gone", "../.."])
def test_a_link_must_lead_to_a_file_of_the_repository(tmp_path: Path, link: str) -> None:
    sources = collect(tmp_path, {"docs/a.md": f"[x]({link})"})
    assert sources.mistakes == [f"docs/a.md: The link to {link} leads to no file of the repository. Correct it."]


def test_a_link_to_a_large_folder_is_refused(tmp_path: Path) -> None:
    files = {f"big/{number}.txt": "" for number in range(MAX_FOLDER_FILES + 1)}
    [mistake] = collect(tmp_path, files | {"docs/a.md": "[x](../big)"}).mistakes
    assert mistake.startswith("big: A page links to this folder")
