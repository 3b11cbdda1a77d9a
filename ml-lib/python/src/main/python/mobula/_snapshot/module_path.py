"""Tells the folders of installed modules from those of the user's own."""

import sys
import sysconfig
from pathlib import Path

_OF_PACKAGES = ("site-packages", "dist-packages")


def is_installed(path: Path) -> bool:
    """Whether it belongs to Python itself, or to an installed package."""
    standard = Path(sysconfig.get_path("stdlib")).resolve()
    return any(name in path.parts for name in _OF_PACKAGES) or path.resolve().is_relative_to(standard)


def own_roots() -> list[Path]:
    """The folders of the module path that hold neither installed modules nor Mobula."""
    of_mobula = Path(__file__).resolve().parents[2]
    roots = (Path(entry).resolve() for entry in sys.path)
    return [root for root in roots if root != of_mobula and not is_installed(root)]


def editable_roots() -> list[Path]:
    """The folders of the editable packages that setuptools finds without the module path."""
    finders = [module for name, module in list(sys.modules.items()) if name.startswith("__editable__")]
    return [Path(place).resolve().parent for one in finders for place in getattr(one, "MAPPING", {}).values()]


def package_folders() -> list[Path]:
    return [folder for folder in map(Path, dict.fromkeys(sys.path)) if folder.name in _OF_PACKAGES and folder.is_dir()]
