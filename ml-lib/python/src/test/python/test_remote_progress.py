"""The progress of long maps and waits, in Python and in Java, at a terminal and in a pipe."""

import contextlib
import fcntl
import io
import logging
import os
import re
import subprocess
import sys
import termios
from pathlib import Path

import pytest
from remote_tools import CLUSTER

import mobula
from mobula._launcher import launcher
from mobula._remote import progress

pytestmark = pytest.mark.usefixtures("time_limit")
DRAWN = re.compile(r"\x1b7\x1b\[\?7l(.*?)\x1b\[K\x1b\[\?7h\x1b8")

# The last task ends when the test has seen the line, or after the seconds of the argument.
PYTHON = """
import os, sys, time, mobula
def work(n):
    end = time.monotonic() + SECONDS
    while n == 2 and time.monotonic() < end and not os.path.exists(f"{FOLDER}/{STAGE}"):
        time.sleep(0.05)
    return n
FOLDER, SECONDS, STAGE = sys.argv[1], float(sys.argv[2]), "items"
print(mobula.map(range(3), work))
STAGE = "tasks"
print(mobula.get([mobula.remote(work).remote(n) for n in range(3)]))
"""
JAVA = """
import io.mobula.api.*;
static int work(int n, String file, int seconds) throws InterruptedException {
    for (int i = 0; n == 2 && i < 20 * seconds && !Files.exists(Path.of(file)); i++) Thread.sleep(50);
    return n;
}
static void main(String[] given) {
    String folder = given[0];
    int seconds = Integer.parseInt(given[1]);
    try (Mobula mobula = Mobula.connect()) {
        IO.println(mobula.task().name("map of work").map(List.of(0, 1, 2), n -> work(n, folder + "/items", seconds)));
        IO.println(mobula.getAll(Stream.of(0, 1, 2)
                .map(n -> mobula.task().name("work").<Integer>submit(() -> work(n, folder + "/tasks", seconds)))
                .toList()));
    }
}
"""


@pytest.fixture(params=["main.py", "Main.java"])
def command(request, tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(mobula.__file__).parents[1]), prepend=os.pathsep)
    monkeypatch.setenv("MOBULA_DIR", CLUSTER or str(tmp_path))
    monkeypatch.setenv("TERM", "xterm")
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    is_python = request.param.endswith(".py")
    Path(request.param).write_text(PYTHON if is_python else JAVA)
    return [*([sys.executable] if is_python else [*launcher(), "run"]), request.param, tmp_path]


def take_terminal():
    os.setsid()
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)


def test_a_terminal_shows_a_map_and_a_wait_and_keeps_only_the_output(command, tmp_path):
    screen, device = os.openpty()
    shown = ""
    with subprocess.Popen([*command, "100"], stdin=device, stdout=device, stderr=device, preexec_fn=take_terminal):
        os.close(device)
        with contextlib.suppress(OSError), open(screen, "rb", buffering=0) as output:  # until the program has ended
            while shown.count("[0, 1, 2]\r\n") < 2:
                shown += output.read(4096).decode()
                for stage in re.findall(r" of 3 (\w+)", shown):
                    (tmp_path / stage).touch()
            output.read()
    lines = "\n".join(DRAWN.findall(shown))
    assert re.search(r"^\[[#-]{20}] [012] of 3 items.*: map of work$", lines, re.MULTILINE)
    assert re.search(r"^\[[#-]{20}] [012] of 3 tasks", lines, re.MULTILINE)
    assert DRAWN.sub("", shown).count("\x1b[K[0, 1, 2]\r\n") == 2


def test_a_log_line_erases_the_progress_first(monkeypatch):
    screen = io.StringIO()
    monkeypatch.setattr(sys, "stderr", screen)
    handler = logging.StreamHandler()
    monkeypatch.setattr(logging.getLogger(), "handlers", [handler])
    monkeypatch.setattr(progress, "QUIET_SECONDS", 0)
    with contextlib.closing(progress.Progress("work", "items", 3)) as line:
        line.show(1)
        logging.warning("saved")
    assert DRAWN.sub("<line>", screen.getvalue()) == "<line>\x1b[Ksaved\n"
    assert handler.stream is screen


def test_a_pipe_gets_nothing(command):
    ended = subprocess.run([*command, "3"], capture_output=True, text=True, check=True)
    assert ended.stdout == "[0, 1, 2]\n[0, 1, 2]\n"
    assert " of 3 " not in ended.stderr
