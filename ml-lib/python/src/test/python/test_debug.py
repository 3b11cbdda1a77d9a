"""Types into `mobula runs debug` as a user does."""

import os
import pty
import signal
import subprocess

import pytest

from mobula._launcher import launcher

pytestmark = pytest.mark.usefixtures("time_limit")

FLOWS = """
    import os, pathlib, time
    import mobula

    def price(text, factor):
        pathlib.Path("calls").open("a").write("x")
        number = float(text)
        return number * factor

    async def wait(seconds):
        try:
            for _ in range(seconds * 10):
                os.write(1, b"waiting")  # pdb cannot print while it interrupts a print
                time.sleep(0.1)
        except Exception:
            print("swallowed")

    @mobula.workflow
    def prices(w):
        w.task("wait", wait, 0)
        return w.options(retry=0, concurrency=1).map("all", ["1", "12,50"], price, factor=3)
"""


class Terminal:
    def __init__(self, *words):
        self._screen, device = pty.openpty()
        command = [*launcher(), "runs", "debug", *words]
        # A job in the background ignores SIGINT, and the command would inherit that.
        before = signal.signal(signal.SIGINT, signal.default_int_handler)
        self.process = subprocess.Popen(command, stdin=device, stdout=device, stderr=device)
        signal.signal(signal.SIGINT, before)
        os.close(device)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        os.close(self._screen)

    def read(self, until="(Pdb) "):
        text = ""
        while until not in text:
            text += os.read(self._screen, 1).decode(errors="replace")
            print(text[-1], end="")
        return text

    def type(self, line, until="(Pdb) "):
        os.write(self._screen, line.encode() + b"\n")
        return self.read(until)


def test_pdb_gets_the_saved_code_and_arguments(project):
    folder = project({"shop.py": FLOWS})
    assert subprocess.run([*launcher(), "workflow", "run", "shop.py:prices"]).returncode == 1
    (folder / "shop.py").unlink()

    with Terminal("prices-1") as terminal:
        assert "Step all[1]/price runs again" in terminal.read()
        assert "('12,50', 3)" in terminal.type("p text, factor")
        assert "-> number = float(text)" in terminal.type("c")
        assert "'xxx'" in terminal.type("p open('calls').read()")
        terminal.type("q", until="The step has ended with ValueError")
        assert terminal.process.wait() == 1

    with Terminal("prices-1", "wait") as terminal:
        terminal.read()
        assert "'xx'" in terminal.type("p open('calls').read()"), "the run's own folder has not changed"
        terminal.type("!seconds = 1000")
        terminal.type("c", until="waiting")
        terminal.process.send_signal(signal.SIGINT)
        assert "Program interrupted" in terminal.read()
        assert "swallowed" not in terminal.type("q", until="you have left the debugger")
        assert terminal.process.wait() == 1
