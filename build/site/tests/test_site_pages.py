"""How one page is rewritten or generated."""

from pathlib import Path

import pytest

import mobula
from manual import python_api
from manual.diagrams import as_dot
from manual.http_api import HttpApi
from manual.java_api import public_sources
from manual.markdown import PageError, fenced, replace_links
from manual.tabs import with_tabs

JAVA = "```java\nint a;\n```\n"
YAML = "```yaml\na:\n  b: 1\n```\n"


def tabs(content: str) -> str:
    return f"<!-- tabs -->\n{content}<!-- /tabs -->\n"


def test_links_and_images_get_new_paths_and_keep_their_anchors() -> None:
    text = "[`a`](a.md#top), ![b](b.png)"
    assert replace_links(text, str.upper) == "[`a`](A.MD#top), ![b](B.PNG)"


@pytest.mark.parametrize(
    "text", ["[a](#top)", "[a](https://example.com/a)", "`f[0](x)`", "`` ` f[0](x) ``", "  ```\n  f[0](x)\n  ```\n"]
)
def test_code_and_links_without_a_relative_path_stay(text: str) -> None:
    assert replace_links(text, str.upper) == text


def test_a_fence_is_longer_than_the_fences_in_it() -> None:
    assert fenced("text", JAVA) == f"````text\n{JAVA}````\n"


def test_each_block_between_the_marks_becomes_a_tab_with_the_name_of_its_language() -> None:
    assert with_tabs("before\n" + tabs(JAVA + "\n" + YAML) + JAVA) == (
        "before\n`````{tab-set}\n"
        f"````{{tab-item}} Java\n:sync: java\n\n{JAVA}````\n"
        f"````{{tab-item}} YAML\n:sync: yaml\n\n{YAML}````\n"
        f"`````\n\n{JAVA}"
    )


def test_tabs_in_a_list_keep_its_indent() -> None:
    indented = "".join("   " + line for line in tabs(YAML).splitlines(keepends=True))
    lines = with_tabs(indented).splitlines()
    assert "     b: 1" in lines
    assert all(line.startswith("   ") for line in lines if line)


def test_marks_in_code_are_no_tabs() -> None:
    text = "`<!-- tabs -->`\n" + fenced("markdown", tabs(JAVA))
    assert with_tabs(text) == text


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("<!-- tabs -->\n" + JAVA, "not in pairs"),
        (tabs(tabs(JAVA)), "not in pairs"),
        (tabs(JAVA + "In YAML:\n" + YAML), "out of them: In YAML:"),
        (tabs(JAVA + JAVA), "a language of its own"),
        (tabs("```\nplain\n```\n"), "a language of its own"),
        (tabs(""), "a language of its own"),
    ],
)
def test_wrong_tabs_are_refused(text: str, message: str) -> None:
    with pytest.raises(PageError, match=message):
        with_tabs(text)


def test_a_diagram_keeps_its_transitions_and_tells_its_start_from_its_end() -> None:
    dot = as_dot("stateDiagram-v2\n    [*] --> A\n    A --> A\n    A --> [*]\n")
    assert [line.strip() for line in dot.splitlines() if "->" in line] == [
        '"(start)" -> "A"',
        '"A" -> "A"',
        '"A" -> "(end)"',
    ]


@pytest.mark.parametrize("diagram", ["flowchart\nA --> B", "stateDiagram-v2\nA --> B: label"])
def test_a_diagram_that_would_lose_something_is_refused(diagram: str) -> None:
    with pytest.raises(PageError):
        as_dot(diagram)


def test_the_http_reference_follows_references_between_the_parts() -> None:
    run = {"$ref": "#/components/schemas/Run"}
    operation = {
        "tags": ["runs"],
        "summary": "Get <id>",
        "x-role": "viewer",
        "responses": {"200": {"description": "A | B.", "content": {"application/json": {"schema": run}}}},
    }
    identifier = {"name": "id", "in": "path", "required": True, "schema": {"type": "string", "maxLength": 9}}
    steps = {"type": "array", "items": {"type": "object", "properties": {"state": {"enum": ["new", "done"]}}}}
    api = HttpApi(
        [
            {"paths": {"/runs/{id}": {"parameters": [{"$ref": "b#/components/parameters/Id"}], "get": operation}}},
            {"components": {"parameters": {"Id": identifier}}},
            {"components": {"schemas": {"Run": {"type": "object", "properties": {"steps": steps}}}}},
        ]
    )
    assert "### `GET /runs/{id}`\n\nGet &lt;id>." in api.operations()
    assert "| `id` in the path, required | string, maxLength `9` |" in api.operations()
    assert "| answer 200 | [Run](http-schemas.md#run) | A \\| B. |" in api.operations()
    assert "| `steps[].state` | `new` or `done` |" in api.schemas()


def test_the_python_reference_has_every_export_also_those_that_are_imported_late() -> None:
    text = python_api.page().text
    assert text.count(".. auto") == len(python_api.exports())
    assert {"remote", *mobula.__all__} <= set(python_api.exports())
    assert all(line in text for line in ("autoclass:: Client", "autofunction:: connect", "autoexception:: RunFailed"))


def test_the_python_reference_has_every_public_module() -> None:
    package = Path(mobula.__file__).parent
    files = (file.relative_to(package.parent).with_suffix("") for file in package.rglob("*.py"))
    modules = {".".join(file.parts).removesuffix(".__init__") for file in files}
    exports = [getattr(mobula, name) for name in python_api.exports()] + [mobula.util.ActorPool, mobula.util.Executor]
    shown_elsewhere = {"mobula", *(export.__module__ for export in exports)}
    text = python_api.modules_page().text
    assert [name for name in modules - shown_elsewhere if "._" not in name and f"## `{name}" not in text] == []


def test_javadoc_gets_the_public_classes_and_no_internal_ones() -> None:
    sources = public_sources(Path(__file__).resolve().parents[3])
    names = {file.as_posix().rpartition("/io/mobula/")[2].removesuffix(".java") for file in sources}
    assert {"api/Mobula", "api/package-info", "data/DataTable", "serve/Serve"} <= names
    assert not [name for name in names if "/spi/" in name or "/internal/" in name or name == "s3/S3Step"]
