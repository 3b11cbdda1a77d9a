"""Makes pages for the files and folders to which the manual links, because the site cannot link to a forge."""

import os
from pathlib import Path

from manual.markdown import PageError, fenced

MAX_FILE_BYTES = 100_000
MAX_FOLDER_FILES = 100
IMAGES = {".png", ".svg", ".jpg"}
_GENERATED = {"target", "dist", "node_modules", "__pycache__"}
_LANGUAGES = {".py": "python", ".yml": "yaml", ".service": "ini", ".conf": "hocon"} | {
    f".{name}": name for name in ("java", "yaml", "json", "xml", "toml", "proto", "sql", "sh")
}


def is_shown_as_text(file: Path) -> bool:
    """Other files are offered for download."""
    if file.suffix in IMAGES or file.stat().st_size > MAX_FILE_BYTES:
        return False
    try:
        return "\0" not in file.read_text(encoding="utf-8")
    except UnicodeDecodeError:
        return False


def file_page(file: Path, root: Path) -> str:
    code = fenced(_LANGUAGES.get(file.suffix, "text"), file.read_text(encoding="utf-8"))
    return f"# `{file.name}`\n\nThis is the file `{file.relative_to(root)}` of the repository.\n\n{code}"


def folder_page(folder: Path, root: Path) -> str:
    """Returns the folder's README, if it has one, and links to all files below the folder."""
    readme = folder / "README.md"
    files = [file.relative_to(folder) for file in files_below(folder) if file != readme]
    if len(files) > MAX_FOLDER_FILES:
        raise PageError(
            f"A page links to this folder, which has {len(files)} files; the site shows at most {MAX_FOLDER_FILES}. "
            "Link to a file or a smaller folder."
        )
    top = readme.read_text(encoding="utf-8") + "\n## Files" if readme.is_file() else f"# `{folder.name}`"
    links = "".join(f"- [`{file}`]({file})\n" for file in files)
    return f"{top}\n\nThe folder `{folder.relative_to(root)}` of the repository has these files:\n\n{links}"


def files_below(folder: Path) -> list[Path]:
    """Leaves out hidden files, and the folders that builds write."""
    files: list[Path] = []
    for parent, folders, names in os.walk(folder):
        folders[:] = [name for name in folders if name not in _GENERATED and not name.startswith(".")]
        files += [Path(parent, name) for name in names if not name.startswith(".")]
    return sorted(files)
