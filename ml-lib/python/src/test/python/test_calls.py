"""What Java relies on when it calls a worker."""

import signal
import socket
import sys

import pytest
from java_side import Failure, JavaException

from mobula._protocol.caller import ask
from mobula._worker import libraries

WORK = """
import asyncio, os, signal, sys
from os.path import join
from mobula._errors import JavaError
from mobula._protocol.caller import ask

LIMIT = 3

class Counter:
    def __init__(self, start):
        self.sum = start
    def add(self, amount):
        self.sum += amount
        return self.sum
    def enter(self, folder):
        os.chdir(folder)
    def where(self):
        return os.getcwd()
    async def loop(self):
        await asyncio.sleep(0)
        return id(asyncio.get_running_loop())

class Mute(Exception):
    def __str__(self):
        raise ValueError

def fail(): return {}["age"]
def leave(): sys.exit(3)
def done(): sys.exit(0)
async def done_later(): sys.exit()
def preempted(): signal.getsignal(signal.SIGUSR2)()
def mute(): raise Mute
def empty(): raise KeyboardInterrupt

def careless():
    try:
        return ask("save")
    except Exception:
        return "swallowed"

def careful():
    try:
        ask("save")
    except JavaError as error:
        raise ValueError(f"{error.types[0]}: {error.message}") from error
"""


@pytest.fixture(autouse=True)
def folder(project):
    return project({"work.py": WORK, "broken.py": "import missing_library", "lib/__init__.py": "from os import getpid"})


def failure_of(java, target, *arguments):
    with pytest.raises(Failure) as caught:
        java.call(target, *arguments)
    return caught.value


def refuse(*_):
    raise JavaException(4)


def test_a_kept_object_outlives_its_failures(java):
    assert java.call("work:Counter", form="keep", start=10) is None
    assert java.call(".add", 5) == 15
    assert failure_of(java, ".add", "1").types[0] == "TypeError"
    assert str(failure_of(java, ".sub")) == "The class Counter has no 'sub'. It has: add, enter, loop, where"
    assert java.call(".add", amount=1) == 16


def test_coroutines_are_awaited_in_one_loop(java):
    java.call("work:Counter", 0, form="keep")
    assert java.call(".loop") == java.call(".loop")


def test_a_change_of_the_folder_ends_with_a_task_but_stays_for_an_actor(java, folder):
    java.call("os:chdir", "lib")
    assert java.call("os:getcwd") == str(folder)

    java.call("work:Counter", 0, form="keep")
    java.call(".enter", "lib")
    assert java.call(".where") == str(folder / "lib")


@pytest.mark.parametrize(
    ("name", "summary", "types"),
    [
        ("fail", "KeyError: 'age'", ["KeyError", "LookupError", "Exception", "BaseException"]),
        ("leave", "SystemExit: 3", ["SystemExit", "BaseException"]),
        ("empty", "KeyboardInterrupt", ["KeyboardInterrupt", "BaseException"]),
        ("mute", "Mute: (its text cannot be printed)", ["work.Mute", "Exception", "BaseException"]),
    ],
)
def test_an_exception_has_its_classes_and_only_the_frames_of_the_user(java, name, summary, types):
    failure = failure_of(java, f"work:{name}")
    assert (failure.code, str(failure), failure.types, failure.cause) == ("PYTHON_FAILED", summary, types, None)
    assert [line.split()[-1] for line in failure.traceback.splitlines() if line.startswith("  File")] == [name]


def test_exit_code_zero_is_a_success_unless_a_signal_has_caused_it(java):
    assert (java.call("work:done"), java.call("work:done_later")) == (None, None)
    before = signal.signal(signal.SIGUSR2, lambda *_: sys.exit(0))
    try:
        assert str(failure_of(java, "work:preempted")) == "SystemExit: 0"
    finally:
        signal.signal(signal.SIGUSR2, before)


def test_wrong_arguments_have_no_traceback(java):
    failure = failure_of(java, "work:fail", 1)
    assert (str(failure), failure.traceback) == ("TypeError: fail() takes 0 positional arguments but 1 was given", "")


def test_a_missing_import_is_not_taken_for_a_missing_target(java):
    failure = failure_of(java, "broken:fit")
    assert failure.code == "PYTHON_FAILED"
    assert "'missing_library'. If the name is right, add its package" in str(failure)
    assert failure.traceback.count("  File") == 1 and 'broken.py", line 1' in failure.traceback


@pytest.mark.parametrize(
    ("target", "hint"),
    [
        (
            "work:fial",
            "It has: Counter, Mute, careful, careless, done, done_later, empty, fail, leave, mute, preempted$",
        ),
        ("work:Counter.sub", "has no 'sub'. It has: add, enter, loop, where$"),
        ("lib:fit", "It has: getpid$"),
        ("math:fit", r"It has: (\w+, ){30}…$"),
        ("wrok:fail", "no module wrok .* The project has: broken, lib, work$"),
        ("wrok.inner:fail", "no module wrok.inner "),
        ("work:LIMIT", "it is a int and cannot be called"),
        ("work.fail", "Write module:name"),
        ("work.py:fail", "Write module:name"),
        ("lib/work:fail", "Write module:name"),
        ("work:fail.<locals>.<lambda>", "Move it to the top level"),
        ("__main__:fail", "Move it to the top level"),
    ],
)
def test_a_wrong_target_gets_the_names_that_exist(java, target, hint):
    with pytest.raises(Failure, match=hint) as caught:
        java.call(target)
    assert caught.value.code == "PYTHON_TARGET_NOT_FOUND"


def test_an_exception_of_java_is_not_swallowed_by_mistake(java):
    java.answer = refuse
    with pytest.raises(JavaException) as caught:
        java.call("work:careless")
    assert caught.value.number == 4


def test_an_exception_of_java_stays_the_cause_of_a_new_one(java):
    java.answer = refuse
    failure = failure_of(java, "work:careful")
    assert (str(failure), failure.cause) == ("ValueError: java.io.IOException: The disk is full", 4)
    assert "calls.py" not in failure.traceback


def test_a_thread_cannot_ask_after_its_call_has_ended(java):
    java.answer = lambda kind: kind.upper()
    assert java.call("work:careless") == "SAVE"
    with pytest.raises(RuntimeError, match="'save' works only while Mobula's call runs"):
        ask("save")


@pytest.mark.parametrize("size", [0, 3, 40, 150, -1])
def test_a_call_that_is_cut_off_ends_the_worker_and_does_not_run(java, folder, size):
    java.socket.sendall(java.message_of_call("os:mkdir", "made")[:size])
    java.socket.shutdown(socket.SHUT_WR)
    java.worker.join(60)
    assert not java.worker.is_alive() and not (folder / "made").exists()


@pytest.mark.parametrize(
    ("code", "reported"),
    [
        ("import sklearn.svm.inner, sklearn._private, work", ["sklearn", "sklearn.svm"]),
        ("import sklearn; os.environ['KMP_OF_A_TEST'] = '1'", ["sklearn"]),
        ("import sklearn; sys.path.append('later')", ["sklearn"]),
        ("os.environ['SETTING_OF_A_TEST'] = '1'; import sklearn", []),
        ("sys.path.insert(0, 'first'); import sklearn", []),
    ],
)
def test_a_library_is_offered_for_preloading_unless_its_import_may_differ(java, project, monkeypatch, code, reported):
    library = ["sklearn/__init__.py", "sklearn/_private.py", "sklearn/svm/__init__.py", "sklearn/svm/inner.py"]
    project({**dict.fromkeys(library, ""), "heavy.py": f"import os, sys\n{code}\ndef run(): pass"})
    for name in [name for name in sys.modules if name.partition(".")[0] == "sklearn"]:
        monkeypatch.delitem(sys.modules, name)
    monkeypatch.setattr(libraries.os, "environ", dict(libraries.os.environ))

    java.call("heavy:run")

    assert sorted(java.imported) == reported


def test_the_import_of_a_function_is_a_wait_also_if_it_raises(java, project):
    project({"imported_once.py": "def run(): raise KeyError"})
    with pytest.raises(Failure):
        java.call("imported_once:run")
    first = java.prepared_nanos
    with pytest.raises(Failure):
        java.call("imported_once:run")

    assert java.prepared_nanos == first > 0


def test_a_missing_file_of_the_project_is_explained(java):
    with pytest.raises(Failure, match=r"data/a\.csv.*without \.env and the files that Git ignores"):
        java.call("os:stat", "data/a.csv")
    with pytest.raises(Failure, match=r"'/no/a\.csv'$"):
        java.call("os:stat", "/no/a.csv")
