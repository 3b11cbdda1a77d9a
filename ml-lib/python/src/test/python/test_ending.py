"""A program knows how it ends, and never claims a success that it cannot know."""

import subprocess
import sys
from pathlib import Path

import pytest

from mobula._remote import ending

_START = f"""import atexit, runpy, sys; ending = runpy.run_path({ending.__file__!r}); ending["watch"]()
atexit.register(lambda: print(ending["at_exit"]())); shutdown = lambda: print(ending["at_shutdown"]())
"""


def _by_exit(end: str) -> str:
    return end if sys.version_info >= (3, 12) else "ENDED"


@pytest.mark.parametrize(
    ("code", "end"),
    [
        ("pass", "SUCCEEDED"),
        ("try: sys.exit(2)\nexcept SystemExit: pass", "SUCCEEDED"),
        ("{}['secret']", "FAILED it raised KeyError at job.py:3"),
        ("raise KeyboardInterrupt", "CANCELLED it was interrupted"),
        ("sys.exit(0)", _by_exit("SUCCEEDED")),
        ("sys.exit(3)", _by_exit("FAILED it exited with code 3")),
        ("raise SystemExit('no input')", _by_exit("FAILED it exited with code 1")),
        ("shutdown()", "ENDED"),
        ("try: sys.exit(0)\nfinally: shutdown()", "ENDED"),
        ("try: sys.exit(3)\nfinally: shutdown()", "FAILED it exited with code 3"),
        ("try: 1 / 0\nfinally: shutdown()", "FAILED it raised ZeroDivisionError at job.py:3"),
        ("sys.ps1 = 'In: '; sys.last_value = KeyError()", "ENDED"),
    ],
)
def test_the_end_of_a_program(tmp_path: Path, code: str, end: str) -> None:
    script = tmp_path / "job.py"
    script.write_text(_START + code)
    run = subprocess.run([sys.executable, script], capture_output=True, text=True, check=False)
    assert run.stdout.splitlines()[0] == end, run.stderr
