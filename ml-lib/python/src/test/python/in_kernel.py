"""Runs cells in a kernel of Jupyter, on a real cluster. `JupyterProcessIT` runs this in an empty folder."""

import re
import sys
from pathlib import Path

import nbclient
from nbformat.v4 import new_code_cell, new_notebook

EXAMPLE = Path(__file__).parents[5] / "examples/python/days-job/days_job.py"

BEGINNING = """
import dataclasses, os, pathlib, mobula
client = mobula.connect()
def failure_of(call, *args, **kwargs):
    try:
        call(*args, **kwargs)
    except (mobula.MobulaError, ValueError) as error:
        return str(error)
    raise AssertionError("no failure")
"""

FLOW = """
RATE, DIVISOR = 2, 0
@dataclasses.dataclass
class Row:
    value: int
    mark: bytes
def load(n): return Row(n * RATE, os.urandom(8))
def divide(row): return row.value / DIVISOR
@mobula.workflow
def flow(w, n: int):
    row = w.options(cache=3600).task("load", load, n)
    sums = w.map("add", [1, 2], lambda x: x + row.value)
    w.sleep("replay", 1.2)
    return row, sums, w.options(retry=0).task("divide", divide, row)
def objective(config): return {"score": config["x"] * RATE, "mark": os.urandom(8).hex()}
def sweep(**more):
    space = {"x": {"choice": [3]}}
    return mobula.sweep("search", objective, space=space, trials=1, maximize="score", **more).best.metrics
"""


def run(*cells):
    """Returns the HTML that a new kernel shows."""
    notebook = new_notebook(cells=[new_code_cell(cell) for cell in (BEGINNING, *cells)])
    nbclient.NotebookClient(notebook, timeout=600).execute()
    return "\n".join(output.get("data", {}).get("text/html", "") for cell in notebook.cells for output in cell.outputs)


def edits():
    run(FLOW, 'assert "row.value / DIVISOR" in failure_of(client.start(flow, 5).result)', "sweep()")
    Path("day.ipynb").write_text("saved")
    run(
        "# A new kernel, and other lines.\n" + FLOW,
        """
        first = client.run("flow-1", allow_pickle=True).step_result("load")
        cached = client.start(flow, 5)
        assert failure_of(cached.result) and cached.step_result("load") == first
        assert sweep()["score"] == 6  # a change would fail
        """,
        "DIVISOR = 4",
        'assert client.retry("flow-1", flow).result() == (Row(10, first.mark), [11, 12], 2.5)',
        "RATE = 4",
        """
        assert client.start(flow, 5).result()[1:] == ([21, 22], 5)
        assert sweep(if_changed="repeat")["score"] == 12
        assert mobula.train("loop", lambda worker: Row(RATE, b""), workers=1).value == Row(4, b"")
        """,
        """
        def scale_by(factor):
            @dataclasses.dataclass(slots=True)
            class Scale:
                value: int
                def scaled(self): return Scale(self.value * factor)
            return Scale
        @mobula.workflow
        def scale(w, given):
            made = w.options(cache=3600).task("scale", lambda one: one.scaled(), given)
            w.sleep("replay", 1.2)
            return made, type(made) is type(given)
        for factor in 2, 3:
            local = scale_by(factor)
            assert client.start(scale, local(5)).result() == (local(5 * factor), True)
        """,
    )


def days_job():
    html = run(
        """
        class Echo:
            def __init__(self, key): self.key = key
            async def echo(self, *args, **kwargs): return self.key, args, kwargs
            def refuse(self): raise mobula.BadInput("not so")
            def large(self): return bytes(17 << 20)
        echo = client.deploy("echo", Echo, listen={"port": 0}, object_per_key=2, key={"header": "X-Key"})
        echo = client.deployment("echo", allow_pickle=True)
        handle = echo.handle(key="a")
        assert handle.echo({1}, key=b"") == ("a", ({1},), {"key": b""})
        assert "handle(key=" in failure_of(echo.handle().echo)
        assert failure_of(handle.refuse) == "not so [BAD_REQUEST]"
        assert "Its methods: echo" in failure_of(handle.ecco)
        assert "Split the call" in failure_of(handle.large)
        """,
        *re.split(r"(?m)^# %%.*", EXAMPLE.read_text()),
        """
        assert np.array_equal(service.handle().tomorrow(table), search.best.checkpoint.predict(table))
        assert failure_of(client.schedule, nightly, {"shops": 8}, cron="61 * * * *").count("cron=")
        client._api.change("POST", "/triggers/nightly.schedule/fire", {})
        after = 0
        while not client._api.get("/runs", workflow="nightly")["items"]:
            after = client._api.get("/run-events", after=after, waitMillis=1000)["next"]
        assert len(client.run(search.id).trials()) == 12
        assert client.run("nightly-1").result()["version"] == 2
        assert np.abs(service.handle().tomorrow(table[:, :-1]) - table[:, -1]).mean() < 10
        """,
    )
    assert "Run prepare-1: succeeded" in html, html


def progress():
    shown = []

    class Watching(nbclient.NotebookClient):
        def process_message(self, message, cell, index):
            if message["msg_type"] == "update_display_data":
                shown.append(message["content"]["data"]["text/html"])
            return super().process_message(message, cell, index)

    cells = (
        'import mobula, time\nmobula.init("local", num_cpus=2)\ndef nap(n): time.sleep(n)',
        "mobula.map([0, 4], nap)",
        "mobula.get([mobula.remote(nap).remote(n) for n in (0, 0, 4)])",
    )
    Watching(new_notebook(cells=list(map(new_code_cell, cells))), timeout=600).execute()
    assert any(re.search("map of nap.*<progress .*of 2 items", html) for html in shown), shown
    assert any('max="3"' in html and "of 3 tasks" in html for html in shown), shown
    assert shown[-1] == ""


if __name__ == "__main__":
    globals()[sys.argv[1]]()
