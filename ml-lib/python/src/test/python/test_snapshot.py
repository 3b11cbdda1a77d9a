"""Code from a notebook, lambdas and closures: what travels, and when it counts as changed."""

import functools
import itertools
import linecache
import shutil
import subprocess
import sys
import textwrap
import types
from pathlib import Path

import pytest

import mobula
from mobula._flow.step_code import step_code
from mobula._snapshot import reader, writer
from mobula._snapshot.code_hash import code_hash
from mobula._snapshot.digest import digest
from mobula._values import pickles

WORKER = """
import os, pathlib, sys
from mobula._flow import changed_globals
from mobula._values import pickles
from mobula._worker.targets import resolve
from mobula._worker import targets
targets.set_folder(os.getcwd())
def load(file): return pickles.load(memoryview(pathlib.Path(file).read_bytes()))
sys.stdout.buffer.writelines(pickles.Pickle(eval(sys.argv[1])).pieces())
"""


class Notebook:
    """Runs cells in a `__main__` without a file."""

    def __init__(self, project, folder, monkeypatch):
        self._project, self._folder, self._monkeypatch = project, folder, monkeypatch
        self._numbers = itertools.count()
        self.restart()

    def restart(self):
        self.main = types.ModuleType("__main__")
        self._monkeypatch.setitem(sys.modules, "__main__", self.main)
        self.run("import mobula")

    def run(self, cell):
        name, text = f"<cell {next(self._numbers)}>", textwrap.dedent(cell)
        self._monkeypatch.setitem(linecache.cache, name, (0, None, text.splitlines(keepends=True), name))
        exec(compile(text, name, "exec"), vars(self.main))

    def upload(self, code="fit", *, inputs=(), with_classes=False):
        """Returns a copy of the project with the snapshot of an expression, and with a file for each input."""
        folder = shutil.copytree(self._project, self._folder / f"copy-{next(self._numbers)}")
        snapshot = writer.Snapshot(self._project)
        self.target = snapshot.add(eval(code, vars(self.main)))
        if with_classes:
            snapshot.add_classes()
        with pickles.naming_main(snapshot.add):
            for number, input in enumerate(inputs):
                (folder / f"input-{number}").write_bytes(
                    b"".join(pickles.Pickle(eval(input, vars(self.main))).pieces())
                )
        for name, content in snapshot.files().items():
            (folder / name).write_bytes(content)
        return folder


@pytest.fixture
def notebook(project, tmp_path, monkeypatch):
    return Notebook(project({}), tmp_path, monkeypatch)


def in_worker(folder, expression="resolve('__main__:fit')()"):
    variables = {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    done = subprocess.run([sys.executable, "-Bc", WORKER, expression], cwd=folder, env=variables, capture_output=True)
    if done.returncode:
        raise ChildProcessError(done.stderr.decode())
    return pickles.load(memoryview(done.stdout))


CLASSES = """
import abc, dataclasses, enum, functools, typing
T = typing.TypeVar("T")
class Colour(enum.Enum):
    RED = 1
class Pair(typing.NamedTuple):
    left: int
@dataclasses.dataclass(slots=True)
class Point:
    x: int
    tags: list = dataclasses.field(default_factory=lambda: ["a"])
class Base(abc.ABC, typing.Generic[T]):
    @abc.abstractmethod
    def size(self): return 1
class Box(Base[int]):
    @dataclasses.dataclass
    class Lid: pass
    def size(self): return super().size() + self.depth
    @functools.cached_property
    def depth(self): return fibonacci(6)
@functools.cache
def fibonacci(n): return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)
def fit(): return Colour.RED, Pair(1), Point(Box().size()), Box.Lid()
"""


def test_results_come_back_as_the_classes_of_the_notebook(notebook):
    notebook.run(CLASSES)
    assert in_worker(notebook.upload()) == notebook.main.fit()


def test_using_the_code_and_restarting_the_kernel_change_no_version(notebook):
    notebook.run(CLASSES)
    first = notebook.upload()
    notebook.restart()
    notebook.run("\n\n" + CLASSES + "import pickle; pickle.dumps(fit())")
    assert reader.versions_in(notebook.upload()) == reader.versions_in(first)


CODE = '''
import pack.inner
from lib import helper
RATE, TABLE, OTHER = 2, {"a": {"x", "y"}}, 7
class Model:
    LIMIT = 3
    @property
    def size(self): return RATE
def adder(n): return lambda x: x + n
add = adder(4)
def fit(scale=5):
    """Fits."""
    from late import LATE
    return dict(first=Model().size), [TABLE[key] for key in "a"], add(scale), helper(), pack.inner.N, LATE  # all
'''
FILES = {
    "lib.py": "def helper(): return 10\ndef unused(): return 11",
    "late.py": "LATE = 12",
    "pack/inner.py": "N = 13",
}


def hash_after(notebook, project, old="", new=""):
    project({name: text.replace(old, new) for name, text in FILES.items()} | {"pack/__init__.py": ""})
    notebook.run(CODE.replace(old, new))
    return code_hash("__main__:fit", (notebook.upload(),))


@pytest.mark.parametrize("old", ["= 2", '"y', "= 3", "(4", "=5", "first", "10", "12", "13"])
def test_the_hash_covers_the_globals_and_the_modules_that_a_function_uses(notebook, project, old):
    assert hash_after(notebook, project) != hash_after(notebook, project, old, old + "0")


@pytest.mark.parametrize("old", [", 7", "Fits", "# all", "11"])
def test_the_hash_ignores_the_rest(notebook, project, old):
    assert hash_after(notebook, project) == hash_after(notebook, project, old, old + "0")


def test_a_cell_that_runs_again_takes_effect(notebook):
    notebook.run("ROWS = [1]\ndef total(): return sum(ROWS)\ndef fit(): return total()")
    first = notebook.upload()
    notebook.run("ROWS.append(2)\ndef total(): return 10 * sum(ROWS)")
    assert (in_worker(first), in_worker(notebook.upload())) == (1, 30)


def test_only_the_needed_globals_and_lines_travel(notebook):
    notebook.run("PASSWORD = 'sesame'\nclass Body: pass\ndef fit(body: 'Body' = None):\n    return 1 / 0")
    folder = notebook.upload()

    assert reader.versions_in(folder).keys() == {"fit", "Body"}
    assert not any(b"sesame" in file.read_bytes() for file in folder.rglob("*") if file.is_file())
    assert in_worker(folder, "__import__('inspect').getsource(resolve('__main__:fit'))").endswith("return 1 / 0\n")


def test_the_code_in_an_input_travels_and_a_retry_brings_its_classes(notebook):
    notebook.run("""
        import threading
        LOCK = threading.Lock()
        class Unfit: lock = LOCK
        class Rate: value = 3
        def double(x): return 2 * x
        @mobula.workflow
        def flow(w, rate, change): pass
    """)
    start = notebook.upload("flow", inputs=["Rate()", "lambda x: double(x) + 1"])
    rate, change = (f"load('{start}/input-{number}')" for number in range(2))
    notebook.run("Rate.value = 4")
    retry = notebook.upload("flow", with_classes=True)

    assert (in_worker(start, f"{change}({rate}.value)"), in_worker(retry, f"{rate}.value")) == (7, 4)
    with pytest.raises(ChildProcessError, match=r"'double'.* name it in the code that you start"):
        in_worker(retry, change)


def test_a_closure_takes_the_globals_of_its_script_along(notebook, project):
    notebook.main.__file__ = str(project({"train.py": "raise SystemExit"}) / "train.py")
    notebook.run("def score(): return RATE\ndef make(n): return lambda: n * score()\nRATE = 3")
    folder = notebook.upload("make(2)")

    assert in_worker(folder, f"resolve({notebook.target!r})()") == 6


def test_a_workflow_may_be_a_closure(notebook):
    notebook.run("def make(n):\n def flow(w): return n\n return mobula.workflow(flow)")
    folder = notebook.upload("make(3)")

    assert notebook.target == "__main__:flow"
    assert in_worker(folder, "resolve('__main__:flow')(None)") == 3


@pytest.mark.parametrize(
    ("value", "cause"),
    [
        ("[threading.Lock()]", "cannot pickle '_thread.lock'"),
        ("bytes(2 << 20)", "at most 1 MiB"),
        ("mobula.connect()", "token"),
    ],
)
def test_a_global_that_cannot_travel_is_named(notebook, server, monkeypatch, value, cause):
    monkeypatch.setattr(writer, "_MAX_BYTES", 1 << 20)
    notebook.run(f"import threading\nBAD = {value}\ndef inner(): return BAD\ndef fit(): return inner()")
    with pytest.raises(TypeError, match=f"needs 'BAD', .*{cause}"):
        notebook.upload()


def changes_after_fit(task):
    modules = "changed_globals.ModuleChanges()"
    watch = f"changed_globals.ChangedGlobals('__main__:fit', pathlib.Path.cwd(), {modules}, is_comparable=True)"
    step = f"for_step(['__main__:{task}'], is_cached=True, is_task=True)"
    return f"[fit := resolve('__main__:fit'), g := {watch}, fit()][1].{step}[0]"


def test_a_task_gets_a_global_that_its_workflow_has_changed(notebook):
    notebook.run("""
        ROWS = []
        class Net: depth = 1
        def count(): return len(ROWS), Net.depth
        def other(): pass
        def fit(): ROWS.append((count, other)); Net.depth = 2
    """)
    folder = notebook.upload()

    assert in_worker(folder, changes_after_fit("other")).changes == []
    (folder / "changes").write_bytes(b"".join(pickles.Pickle(in_worker(folder, changes_after_fit("count"))).pieces()))
    assert in_worker(folder, "changed_globals.use(load('changes')) or resolve('__main__:count')()") == (1, 2)


def test_reading_a_frame_or_using_a_model_of_pydantic_changes_no_global(notebook):
    notebook.run("""
        import pandas, pydantic
        FRAME = pandas.DataFrame({"a": [1, 2], "b": ["x", "y"]})
        class Total(pydantic.BaseModel):
            value: int
        def fit(): return Total(value=FRAME.groupby("b").a.sum().sum())
    """)
    result = in_worker(notebook.upload(), f"{changes_after_fit('fit')}.changes or fit()")
    assert result == notebook.main.Total(value=3)


def test_another_version_of_python_is_refused(notebook, monkeypatch):
    monkeypatch.setattr(reader, "PYTHON", "3.9")
    notebook.run("def fit(): pass")
    with pytest.raises(ChildProcessError, match=r"pickled in Python 3\.9"):
        in_worker(notebook.upload())


def test_the_variables_of_a_closure_count_as_arguments_and_its_source_as_code():
    def adder(n):
        return lambda x: x + n

    def multiplier(n):
        return lambda x: x * n

    one, same, two, times = (step_code(function, ()) for function in (adder(1), adder(1), adder(2), multiplier(1)))
    assert one.hash == two.hash != times.hash
    assert one.captured == same.captured == times.captured != two.captured
    assert digest([adder(1)]) == digest([adder(1)]) != digest([adder(2)])

    low, high = (step_code(functools.partial(max, n), ()) for n in (1, 2))
    assert low.hash == high.hash and low.captured != high.captured


def test_the_generator_of_the_module_random_stays_behind(notebook):
    notebook.run("from random import random, uniform\ndef fit(): return {random(), uniform(0, 1)}")
    folder, later = notebook.upload(), notebook.upload("fit() and fit")
    assert in_worker(folder).isdisjoint(in_worker(folder))
    assert reader.versions_in(folder) == reader.versions_in(later)
