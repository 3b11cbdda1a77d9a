"""Sphinx builds a small manual. It runs in the site's own environment, as under `mobula site`."""

import re
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
BUILD = (
    "import sys, pathlib, manual.build; root = pathlib.Path(sys.argv[1]);"
    "print(*manual.build.build(root, root / 'site', []), sep='\\n', end='')"
)
INDEX = "# Top\n\n[link](a.md#{})\n\n<!-- navigation -->\n\n## Start\n\n| page | about |\n|-|-|\n| [A](a.md) | a |\n"
PAGE = """# A

## 2. Ray's `client`

Use --flag.

<!-- tabs -->
```python
pass
```
<!-- /tabs -->

```mermaid
stateDiagram-v2
    [*] --> WAITING
```
"""


@pytest.fixture(scope="module")
def python() -> str:
    return subprocess.check_output([ROOT / "bin/tool", "python-environment", "site"], text=True).strip() + "/python"


def build(python: str, root: Path, anchor: str) -> str:
    """Returns the mistakes."""
    (root / "docs").mkdir()
    (root / "docs/index.md").write_text(INDEX.format(anchor))
    (root / "docs/a.md").write_text(PAGE)
    return subprocess.check_output([python, "-B", "-c", BUILD, root], cwd=ROOT / "build/site", text=True)


def test_the_site_has_githubs_anchors_tabs_and_diagrams_and_needs_no_other_host(python: str, tmp_path: Path) -> None:
    assert build(python, tmp_path, "2-rays-client") == ""
    assert 'href="a.html#2-rays-client"' in (tmp_path / "site/index.html").read_text()
    page = (tmp_path / "site/a.html").read_text()
    assert '<section id="2-rays-client">' in page
    assert "Use --flag." in page
    assert re.search(r'class="sd-tab-label"[^>]*>\s*Python</label>', page)
    assert ">WAITING</text>" in page
    for file in [*(tmp_path / "site").rglob("*.html"), *(tmp_path / "site").rglob("*.css")]:
        assert not re.search(r"""(src=|<link[^>]*href=|url\(|@import )["']?(https?:)?//""", file.read_text()), file


def test_a_broken_anchor_stops_the_build(python: str, tmp_path: Path) -> None:
    assert re.match(r"docs/index.md:3: .*'gone'", build(python, tmp_path, "gone"))
    assert not (tmp_path / "site").exists()
