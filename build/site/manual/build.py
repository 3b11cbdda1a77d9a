"""Runs Sphinx on the collected sources."""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from manual.markdown import PageError
from manual.sources import GeneratedPage, Sources

_CONFIGURATION = Path(__file__).parent.parent


def build(root: Path, site: Path, generated: list[GeneratedPage]) -> list[str]:
    """Replaces the folder `site` with the site of `root`/docs. Returns the mistakes; then `site` stays as it was."""
    try:
        sources = Sources(root, generated)
    except PageError as mistake:
        return [f"docs/index.md: {mistake}"]
    if sources.mistakes:
        return sources.mistakes
    # Each build starts from nothing, because Sphinx would not check the links of an unchanged page again.
    with tempfile.TemporaryDirectory(prefix="mobula-site.") as name:
        work = Path(name).resolve()
        for path, content in sources.files.items():
            (work / "docs" / path).parent.mkdir(parents=True, exist_ok=True)
            (work / "docs" / path).write_bytes(content)
        command = [sys.executable, "-m", "sphinx", "--quiet", "--no-color", "--fail-on-warning"]
        command += ["--conf-dir", str(_CONFIGURATION), "--doctree-dir", "trees", "docs", "site"]
        sphinx = subprocess.run(command, cwd=work, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if sphinx.returncode != 0:
            output = sphinx.stdout.replace(f"{work}/docs/repository/", "").replace(f"{work}/", "")
            return output.splitlines() or [f"Sphinx ended with the exit code {sphinx.returncode}."]
        shutil.rmtree(site, ignore_errors=True)
        shutil.copytree(work / "site", site)
    return []
