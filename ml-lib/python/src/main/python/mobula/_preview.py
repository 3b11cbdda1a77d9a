"""Starts the program of `mobula preview --run-program PROGRAM.py`.

The command does not set the variable itself: a package of an earlier release would ignore it, and start the work.
"""

import os
import sys

from mobula._settings import preview

if __name__ == "__main__":
    os.execve(sys.executable, [sys.executable, *sys.argv[1:]], {**os.environ, preview.VARIABLE: "true"})
