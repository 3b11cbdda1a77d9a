"""Collects the contents of one upload."""

import re
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any

from mobula._client.archive import pack
from mobula._client.program import Program
from mobula._libraries.settings import OTHER_WORK
from mobula._names import MAIN, folder_of, has_name, import_name, is_interactive, require_code, target_of
from mobula._snapshot import environment, reader
from mobula._values import pickles

if TYPE_CHECKING:
    from mobula._snapshot.writer import Snapshot

Code = Callable[..., object] | str

_NAMES_OF_NOTEBOOK = ("__session__", "__vsc_ipynb_file__", "__file__")
"""Jupyter and editors put the notebook's path into one of these globals."""


class Upload:
    """A folder, further files, and the snapshot of the code that no worker can import."""

    def __init__(self, code: Code | None, folder: Path | None) -> None:
        """Without code, it is the upload of a YAML file."""
        is_named = code is None or isinstance(code, str) or has_name(code)
        self.folder = folder or (folder_of(code) if callable(code) else Path.cwd())
        self.files: dict[str, bytes] = {}
        self.is_by_value = not is_named or import_name(sys.modules[MAIN]) == MAIN
        """Whether the code of the main program travels in the snapshot. Otherwise workers import its script."""
        self.step = OTHER_WORK
        self._snapshot: Snapshot | None = None
        self._needs_snapshot = False
        """False if the snapshot only has classes that stored values might need."""
        self.target = code if code is None or isinstance(code, str) else self._add(code)

    def adding_code(self) -> AbstractContextManager[None]:
        """The classes and functions of the values that are pickled in this context travel too."""
        return pickles.naming_main(self._add)

    def add_classes(self) -> None:
        """For code that reads the values of an earlier upload."""
        has_classes = any(isinstance(one, type) and one.__module__ == MAIN for one in reader.main_globals().values())
        if self.is_by_value and self.target is not None and has_classes:
            self._open_snapshot().add_classes()

    def packed(self, program: Program) -> AbstractContextManager[IO[bytes]]:
        """Leaves out notebooks, because each save changes them, although their code does not travel in them."""
        with self.adding_code():
            files = self.files | program.files_for(self.target, self.folder, self._snapshot, self.step)
        if self._needs_snapshot:
            files |= {f"{environment.FOLDER_IN_UPLOAD}/{name}": file for name, file in environment.files().items()}
        if self._snapshot is None:
            return pack(self.folder, files, _own_notebook())
        return pack(self.folder, files | self._snapshot.files(), [*_own_notebook(), "*.ipynb"])

    def _add(self, code: Any) -> str:
        require_code(code)
        if has_name(code) and not (self.is_by_value and code.__module__ == MAIN):
            return target_of(code)
        self._needs_snapshot = True
        return self._open_snapshot().add(code)

    def _open_snapshot(self) -> "Snapshot":
        if self._snapshot is None:
            reader.require_cloudpickle()
            from mobula._snapshot.writer import Snapshot

            self._snapshot = Snapshot(self.folder)
        return self._snapshot


def _own_notebook() -> list[str]:
    """The pattern for the file whose cells this program runs, if that is known."""
    known = reader.main_globals() if is_interactive(sys.modules[MAIN]) else {}
    names = [Path(str(known[key])).name for key in _NAMES_OF_NOTEBOOK if key in known]
    return ["/" + re.sub(r"[*?[\\]", r"\\\g<0>", name) for name in names if name.endswith((".ipynb", ".py"))]
