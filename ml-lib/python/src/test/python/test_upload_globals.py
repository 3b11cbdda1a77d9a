"""The globals and variables of a script reach the work that it uploads. Each case runs a program and a worker."""

import json
import os
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

import mobula
from mobula._remote import received_settings

STARTED = {"id": "job-1", "state": "succeeded", "run": "flow-1", "mistakes": [], "notes": [], "output": []}
CONFIG = """
import collections, dataclasses, os, pathlib, threading
RATE = 0.1
LIMITS = {"rows": 1}
LOADED = dict(rows=1, process=os.getpid(), password=os.getenv("KEY"))
COUNTS = collections.Counter()
DEVICE = os.getpid()
@dataclasses.dataclass
class Options:
    rate: float = 0.1
    data: pathlib.Path = pathlib.Path(__file__).parent / "data"
    def load(self, rate): self.rate = rate
OPTIONS = Options()
class Client:
    def __init__(self): self.lock, self.calls = threading.Lock(), []
    def call(self): return self.calls.append(1)
CLIENT = Client()
MODELS, MODE = {}, None
def register(function): return MODELS.setdefault(function.__name__, function)
@register
def linear(): return RATE
def limits(): return LIMITS
def set_mode(mode="default"): global MODE; MODE = mode
def mode(): return MODE or set_mode() or MODE
"""
JOB = """
import argparse, os, sys, threading, mobula, config
from config import COUNTS, LIMITS, OPTIONS
{top}
def task(*_):
    {task}
@mobula.workflow
def flow(w): return w.task("task", task)
if __name__ == "__main__":
    {main}
    mobula.connect().{call}
    print(repr(task()))
"""
WORKER = """
import os
from mobula._worker import targets
from mobula._settings import start
start.restore(os.getcwd())
targets.set_folder(os.getcwd())
targets.resolve("job:flow")
print(repr(targets.resolve("job:task")()))
"""
PARSER = """
parser = argparse.ArgumentParser()
parser.add_argument("--rate", default="0.1")
parser.add_argument("--password")
args = parser.parse_args()
"""
SETTINGS = "import types\nsettings = types.SimpleNamespace(rate=0.1, verbose=False, process=os.getpid())"


def python(folder, *arguments, **variables):
    own = os.environ | {"PYTHONPATH": str(Path(mobula.__file__).parents[1])} | variables
    return subprocess.run([sys.executable, "-B", *arguments], cwd=folder, env=own, capture_output=True, text=True)


class Upload:
    def __init__(self, program, files, folder):
        self.printed, self.notes, self.files, self._folder = program.stdout, program.stderr, files, folder

    def counted(self):
        return json.loads(self.files.get(".mobula-globals.json", "{}"))

    def in_worker(self, **variables):
        for name, content in self.files.items():
            (self._folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self._folder / name).write_bytes(content)
        return python(self._folder, "-c", WORKER, **variables)


@pytest.fixture
def upload(project, server, tmp_path):
    server.answers["/definitions"] = STARTED
    project({".mobulaproject": "send = variables"})

    def upload(task, top="", main="pass", arguments="", call="start(flow)", **variables):
        text = JOB.format(task=task, top=textwrap.dedent(top), main=main, call=call)
        folder = project({"job.py": text, "config.py": CONFIG, "late.py": "from config import RATE", "data": "rows"})
        program = python(folder, "job.py", *arguments.split(), **variables)
        assert program.returncode == 0, program.stderr
        return Upload(program, server.to("/definitions")[-1].files(), tmp_path / "worker")

    return upload


@pytest.mark.parametrize(
    ("top", "task", "main"),
    [
        ("RATE = 0.1\ndef helper(): return RATE", "return helper()", "RATE = 0.5"),
        ("RATE: float = 1 / 10\ndef parse():\n  global RATE; RATE = 1", "return RATE", "parse()"),
        ("", "return RATE", "RATE = 0.5"),
        ("RATE, SIZES = 0.1, []\nDEPTHS = [1]", "return DEPTHS", "globals().update(DEPTHS=[2])"),
        ("RATE = 0.1\nDOUBLE = 2 * RATE", "return RATE, DOUBLE", "RATE = 0.5"),
        ("class Net: depth = 1", "return Net().depth", "Net.depth = 2"),
        ("class Net: depth = 1\nNET = None", "return NET.depth, type(NET) is Net", "NET = Net(); NET.depth = 2"),
        (SETTINGS, "return settings.rate", "settings.rate = 0.5"),
        ("def one(): return 1\ndef two(): return 2", "return one()", "one = two"),
        ("act = lambda: 1", "return act()", "act = lambda: 2"),
        ("UNSET = object()\nDEPTH = 1", "return DEPTH is UNSET", "DEPTH = UNSET"),
        ("MODEL = None", "global MODEL; MODEL = MODEL or 1; return MODEL", "MODEL = 2"),
        ("import numpy\nX = numpy.zeros(9999)", "X[0] += 0; return X.sum()", "X[1] = 2"),
        ("", "from config import RATE; return RATE", "setattr(config, 'rate'.upper(), 0.5)"),
        ("from config import RATE", "return RATE, config.RATE", "config.RATE = 0.5"),
        ("", "import late; return late.RATE, config.RATE", "config.RATE = 0.5; import late; config.RATE = 0.7"),
        ("", "return LIMITS['rows']", "other = LIMITS; other['rows'] = 2"),
        ("", "return LIMITS.get('rows'), config.LIMITS", "del LIMITS['rows']"),
        ("", "return COUNTS.most_common()", "COUNTS.update('aab')"),
        ("", "return OPTIONS.rate", "OPTIONS.load(0.5)"),
        ("own = config.Options()", "return own.rate", "own.load(0.5)"),
        ("own = dict(rows=1)\ndef fill(given): given['rows'] = 2", "return own", "fill(own)"),
        ("ALL = []", "ALL.append(2); return ALL", "ALL.append(1)"),
        ("ALL = []\ndef add(one): ALL.append(one)", "add(2); return ALL", "add(1)"),
        ("SEEN = {}", "SEEN[len(SEEN)] = 2; return SEEN", "task(); SEEN[len(SEEN)] = 1"),
        ("ALL = [1]", "ALL[1] += 1", "ALL.append(1)"),
        ("RAW = bytearray(1)", "return RAW", "RAW[0] = 1"),
        ("RATE = 0.1", "return globals()['RATE']", "RATE = 0.5"),
        ("", "return getattr(config, 'rate'.upper())", "config.RATE = 0.5"),
        ("", "return config.Options.rate", "config.Options.rate = 0.5"),
        ("", "return config.OPTIONS.rate, config.OPTIONS.data.read_text()", "config.OPTIONS = config.Options(0.5)"),
    ],
)
def test_a_worker_has_the_value_that_the_program_has_set(upload, top, task, main):
    done = upload(task, top, main)
    Path("data").unlink()
    worker = done.in_worker()
    assert (worker.stdout, worker.stderr) == (done.printed, "")
    assert "are stored with the code" in done.notes and done.counted()["sent values"]


@pytest.mark.parametrize(
    ("task", "main"),
    [
        ("return (lambda given: given.RATE)(config)", "config.RATE = 0.5"),
        ("return config.MODELS['linear']()", "config.RATE = 0.5"),
        ("return config.limits()['rows']", "config.limits()['rows'] = 2"),
        ("LIMITS.update(seed=0); return LIMITS['rows']", "LIMITS.update(rows=2)"),
        ("return config.mode()", "config.set_mode('fast')"),
        ("return getattr(config, 'DEBUG', False)", "config.DEBUG = True"),
    ],
)
def test_a_worker_has_a_value_that_its_code_reaches_indirectly(upload, task, main):
    done = upload(task, main=main)
    worker = done.in_worker()
    assert (worker.stdout, worker.stderr) == (done.printed, "")


@pytest.mark.parametrize(
    ("top", "task", "main"),
    [
        ("RATE = 0.1", "return RATE", "RATE = 0.1"),
        ("rate = None", "rate = 2; return rate", "rate = 0.5"),
        ("", "return id(1)", "id = id"),
        ("LOG = []", "LOG.append(2)", "LOG.append(os.getpid())"),
        ("ALL = []\ndef known(f): ALL.append(f)\n@known\ndef other(): pass", "return ALL", "pass"),
        ("config.DEVICE = os.getpid() + 1", "return config.DEVICE", "print(config.DEVICE)"),
        ("OPTIONS.load(os.getpid())", "return OPTIONS.rate", "print(OPTIONS.rate)"),
        ("", "return LIMITS['rows'], LIMITS.get('columns')", "LIMITS['verbose'] = True"),
    ],
)
def test_code_that_a_worker_runs_alike_stores_nothing(upload, top, task, main):
    done = upload(task, top, main)
    assert (done.notes, done.counted()) == ("", {})
    assert b"StoredChange" not in done.files[received_settings.FILE]


@pytest.mark.parametrize(
    ("top", "task", "names"),
    [
        ("MODEL = None", "global MODEL; MODEL = MODEL or 1", "job.MODEL"),
        ("MODELS = {}", "return MODELS.setdefault(1, 2)", "job.MODELS"),
        ("ALL, DONE = [], False", "global DONE; DONE = DONE or not ALL.append(1); return ALL", "job.ALL, job.DONE"),
        ("", "return config.CLIENT.call()", "config.CLIENT"),
    ],
)
def test_a_cache_of_the_work_stays_behind_with_a_note(upload, top, task, names):
    done = upload(task, top, "task()")
    assert f"Workers start with {names} as" in done.notes
    assert (done.in_worker().stdout, done.counted()) == (done.printed, {})


@pytest.mark.parametrize(
    "read", ["globals()['key'.upper()]", "eval('KEY')", "getattr(sys.modules['config'], 'RATE')", "eval('key')()"]
)
def test_a_changed_global_that_the_code_does_not_name_is_not_stored_and_fails_at_its_use(upload, read):
    top, main = "KEY = 'none'\ndef key(): return KEY", "KEY = config.RATE = os.environ['KEY']"
    done = upload(f"return 'USE' in os.environ and str({read})", top, main, KEY="hunter2")

    assert (done.notes, done.counted(), done.in_worker().stdout) == ("", {}, "False\n")
    assert not any(b"hunter2" in content for content in done.files.values())
    assert "does not name it" in done.in_worker(USE="1").stderr.splitlines()[-1]


@pytest.mark.parametrize(
    ("top", "task", "main"),
    [
        ("M = None\ndef load(): global M; M = M or 1; return M", "return eval('load')()", "load()"),
        ("", "return __import__('late').RATE > 0", "config.RATE = 0.5"),
        ("", "return {type(name) for name in globals()}, type(task.__module__)", "pass"),
    ],
)
def test_watching_disturbs_no_cache_import_or_script(upload, top, task, main):
    done = upload(task, top, main)
    assert done.in_worker().stdout == done.printed


@pytest.mark.parametrize(
    ("top", "task", "main"),
    [
        ("", "config.LOADED['password']; return config.LOADED['process']", "config.LOADED.update(rows=2)"),
        ("", "return config.DEVICE", "if not sys.argv: config.DEVICE = 0"),
        ("DEVICE = os.getpid()", "return DEVICE", "if not sys.argv: DEVICE = 0"),
        ("own = config.Options(data=os.getpid())", "own.rate; return own.data", "own.load(0.5)"),
        (SETTINGS, "return settings.process", "settings.verbose = True"),
        (PARSER + "DEVICE = os.getpid() if args.rate == '0.5' else None", "return DEVICE", "pass"),
    ],
)
def test_a_value_that_each_import_computes_stays_that_of_the_node(upload, top, task, main):
    done = upload(task + " == os.getpid()", top, main, "--rate 0.5", KEY="hunter2")
    assert done.in_worker().stdout == "True\n"
    assert not any(b"hunter2" in content for content in done.files.values())


def test_a_task_gets_the_options_that_it_reads_and_no_others(upload):
    done = upload("return args.rate", PARSER, arguments="--rate 0.5 --password hunter2")
    assert done.in_worker().stdout == "'0.5'\n"
    assert not any(b"hunter2" in content for content in done.files.values())


def test_equal_values_have_equal_digests(upload):
    def counted(letters, seed):
        return upload(
            "return NAMES", "NAMES = None", "NAMES = set(sys.argv[1])", letters, PYTHONHASHSEED=seed
        ).counted()

    assert counted("abcdef", "1") == counted("fedcba", "2") != counted("abcdeg", "1")


def test_a_sweep_has_the_checksums_that_the_last_release_has_saved(upload):
    """The expected text comes from release bab90e384."""
    main = "settings.rate = 0.1; config.LOADED['other'] = 1"
    task = "return args.rate, settings.rate, config.LOADED['rows']"
    done = upload(task, PARSER + SETTINGS, main, "--password a", "sweep('fit', task)")
    assert done.files[".mobula-globals.json"] == (
        b'{"job:task": [["config", ["LOADED", "[\'rows\']"], "6b86"], ["job", ["args", "rate"], "b48e"],'
        b' ["job", ["settings", "rate"], "14be"]]}'
    )


@pytest.mark.parametrize(
    ("top", "main", "cause"),
    [
        ("DB = None", "DB = threading.Lock()", "cannot be pickled"),
        ("DB = bytes(1)", "DB = bytes(17 << 20)", "too large"),
        ("DB = None", "sys.path.append(os.environ['LAPTOP']); import only; DB = only.Here()", "No module named 'only'"),
    ],
)
def test_a_value_that_cannot_arrive_fails_only_at_its_use(upload, tmp_path, top, main, cause):
    (tmp_path / "only.py").write_text("class Here: pass")
    done = upload("return 'USE' in os.environ and bool(DB)", top, main, LAPTOP=str(tmp_path))

    assert done.in_worker().stdout == "False\n"
    error = done.in_worker(USE="1").stderr.splitlines()[-1]
    assert "The code uses job.DB, which was changed after its import" in error and cause in error


def test_a_large_value_that_the_import_makes_too_is_no_error(upload):
    done = upload("return len(ROWS)", "ROWS = bytearray(17 << 20)", "ROWS = bytearray(17 << 20)")
    assert done.in_worker().stdout == done.printed


def test_a_lock_that_the_program_has_replaced_is_named(upload):
    done = upload("return LOCK.acquire()", "LOCK = threading.Lock()", "LOCK = threading.RLock()")
    assert "Workers have job.LOCK as its module defines it" in done.notes
    assert (done.in_worker().stdout, done.counted()) == ("True\n", {})


@pytest.mark.parametrize(("checksum", "output"), [("14be", "0.1\n"), ("d2cb", "")])
def test_an_upload_of_the_last_release_runs_unless_it_lacks_a_value(upload, checksum, output):
    done = upload("return RATE", "RATE = 1 / 10")
    del done.files[received_settings.FILE]
    done.files[".mobula-globals.json"] = json.dumps({"job:flow": [["job", ["RATE"], checksum]]}).encode()

    worker = done.in_worker()
    assert worker.stdout == output
    assert ("reads job.RATE, which had another value" in worker.stderr) != bool(output)


def test_a_read_of_a_variable_on_a_cluster_that_was_started_by_hand_gets_a_note(upload):
    task = "os.environ.copy(); return os.getenv('stage'.upper())"
    done = upload(task, STAGE="production", UNREAD="a")
    worker = done.in_worker(UNREAD="b")

    [note] = worker.stderr.splitlines()
    assert "variable STAGE" in note and 'connect(env={"STAGE": value})' in note
    assert (worker.stdout, done.notes) == ("None\n", "")
    assert not any(b"production" in content for content in done.files.values())


@pytest.mark.parametrize(
    ("task", "output"),
    [
        ("return os.getenv('STAGE')", ""),
        ("return os.getenv('stage'.upper())", ""),
        ("return os.environ.setdefault('STAGE', 'test')", ""),
        ("if 'STAGE' not in os.environ: os.environ['STAGE'] = 'prod'", "None\n"),
        ("return sys.argv and 1 or os.getenv('STAGE')", "1\n"),
    ],
)
def test_a_read_of_a_variable_fails_on_a_cluster_that_another_program_has_started(upload, task, output):
    starter = "mobula._client.cluster.starter_of = lambda _: mobula._settings.starter.Starter('python3', '', {})"
    worker = upload(task, main=f"mobula.connect; {starter}", STAGE="prod").in_worker()
    assert worker.stdout == output
    assert ("WithheldVariableError: The code reads the environment variable STAGE" in worker.stderr) != bool(output)


def test_a_variable_that_the_program_has_from_a_default_needs_no_consent(upload):
    starter = "mobula._client.cluster.starter_of = lambda _: mobula._settings.starter.Starter('python3', '', {})"
    done = upload("return os.environ['STAGE']", "os.environ.setdefault('STAGE', 'test')", f"mobula.connect; {starter}")
    worker = done.in_worker()
    assert (worker.stdout, worker.stderr) == ("'test'\n", "")


def test_a_sweep_that_does_not_name_the_command_line_lacks_it(upload):
    done = upload(
        "return 'USE' in os.environ and eval('sys.argv')[1] == 'a'", "", "pass", "hunter2", "sweep('fit', task)"
    )
    assert not any(b"hunter2" in content for content in done.files.values())
    assert done.in_worker().stdout == "False\n"
    assert "command line, which this worker lacks" in done.in_worker(USE="1").stderr
