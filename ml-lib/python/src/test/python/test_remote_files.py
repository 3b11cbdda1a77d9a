"""Files follow calls. On a cluster, `MOBULA_FILES=copy` gives each node a copy, as another machine would have."""

import os
import pickle
import subprocess
import sys
from pathlib import Path

import pytest
from remote_tools import CLUSTER, LIMIT_SECONDS

import mobula
from mobula._values import moved_paths

MAIN = """
import atexit, os, sqlite3, sys, time
from pathlib import Path
ROOT = Path(__file__).resolve().parents[1]
sys.path += [str(ROOT / "src"), str(ROOT.parent / "library")]
import far, mobula, tariff
import joblib
from mobula import get, remote
from mobula.util.joblib.ray_backend import MobulaBackend

call = remote(lambda function, *arguments: function(*arguments))

def write(name, text):
    Path(name).write_text(text)
    return os.path.abspath(name)

def read(name, *_):
    return Path(name).read_text()

@remote(num_cpus=1, scheduling_strategy="SPREAD")
class Clerk:
    def __init__(self):
        self.first = read("note")
        atexit.register(write, "farewell", "")

    def call(self, function, *arguments):
        return function(*arguments)

    def first_note(self):
        return self.first

@remote
def pages():
    yield write("results/page", "1")
    time.sleep(600)

def ask_colleague(clerk):
    write("question", "why")
    get(clerk.call.remote(lambda: write("answer", read("question") + " not")))
    os.remove("question")
    return read("answer")

def insert():
    with sqlite3.connect(ROOT / "shop.db") as own:
        own.execute("insert into sales values (7)")
    own.close()

def settings():
    return tariff.rate(), far.NAME, os.environ["COLOUR"], sys.argv[1:], time.strftime("%H", time.localtime(0))

print(*get(call.remote(settings)))
print(*get([call.remote(read, one) for one in ("data/größe", ROOT / "data/größe", str(ROOT / "data/größe"))]))
with joblib.parallel_config(MobulaBackend()):
    assert joblib.Parallel(2)([joblib.delayed(lambda path: os.path.samefile(path, "data"))(ROOT / "data")]) == [True]
assert mobula.map([ROOT / "data"], lambda path: path.samefile("data") and path) == [ROOT / "data"]
write("note", "late")
one, other = Clerk.remote(), Clerk.remote()
print(*get([one.first_note.remote(), other.first_note.remote()]))
for text in "abc":
    write("note", text)
    print(get(other.call.remote(read, one.call.remote(lambda: write("results/echo", read("note") * 2)))))
print(get(one.call.remote(ask_colleague, other)), os.path.exists("question"))
del one, other
while not os.path.exists("farewell"):
    time.sleep(0.1)
shop = sqlite3.connect("shop.db")
shop.execute("create table sales (amount)")
get(call.remote(insert))
print(shop.execute("select * from sales").fetchall())
mobula.wait([call.remote(lambda: write("results/failed", "why") / 0)])
print(*map(read, mobula.map(["x", "y"], lambda name: write(f"results/{name}", name))))
print(get(next(pages.remote())) == str(ROOT / "results/page"), *sorted(os.listdir("results")))
"""

LIBRARIES = """
import os, sys
from pathlib import Path
ROOT = Path(__file__).resolve().parents[1]
sys.path += [str(ROOT / "src"), str(ROOT.parent / "library")]
import far, mobula, tariff
NAME = os.environ["MOBULA_FILES"]
tariff.BONUS = 2
with open("data/big", "wb") as big:
    big.truncate(70 << 20)

def facts():
    size = len(Path("data/big").read_bytes()) >> 20
    return f"{tariff.rate()} {tariff.BONUS} {far.NAME} {os.environ['COLOUR']} {size}"

def fit(config):
    Path("results/model").write_text(f"{facts()} {config['n']}")
    (ROOT / f"results/shared-{config['n']}").touch()
    Path("data/big").resolve().write_text("own")
    return {"score": config["n"]}

search = mobula.sweep(NAME, fit, space={"n": {"choice": [1, 2]}}, search="grid", maximize="score", quiet=True)
print(*(file.read_text() for file in search.best.copy_files("best")), facts(), sep="|")
mobula.train(NAME, lambda worker: Path("results/rank").write_text(facts()), workers=1)

@mobula.workflow
def report(w):
    w.signal("go")
    w.task("write", lambda: Path("results/step").write_text(facts()))
    return w.task("read", lambda: Path("results/rank").read_text())

class Shop:
    def ask(self):
        return facts()

run, service = mobula.start(report), mobula.deploy(NAME, Shop, listen={"port": 0})
Path("src/tariff/__init__.py").write_text("half of an edit")
run.signal("go")
print(run.result(), Path("results/step").read_text(), service.handle().ask(), sep="|")
service.remove()
print(*sorted(os.listdir("results")))
"""

FILES = {
    "pyproject.toml": "",
    ".gitignore": "data/\nresults/",
    "data/größe": "large",
    "src/tariff/__init__.py": "import pathlib\ndef rate(): return pathlib.Path(__file__).with_name('rate').read_text()",
    "src/tariff/rate": "19",
    "../library/far.py": "NAME = 'far'",
}


@pytest.fixture
def run(project, tmp_path):
    def run(files, mode):
        folder = project(FILES | files)
        (folder / "results").mkdir(exist_ok=True)
        variables = os.environ | {"MOBULA_FILES": mode, "COLOUR": "blue", "TZ": "JST-9"}
        variables |= {"MOBULA_DIR": CLUSTER or str(tmp_path), "PYTHONPATH": str(Path(mobula.__file__).parents[1])}
        variables.pop("MOBULA_ADDRESS", None)
        command = [sys.executable, "scripts/main.py", "--fast"]
        return subprocess.run(command, cwd=folder, env=variables, capture_output=True, text=True, timeout=LIMIT_SECONDS)

    return run


@pytest.mark.parametrize("mode", ["on", "copy"] if CLUSTER else ["on"])
def test_a_program_has_the_files_and_settings_of_a_plain_run(run, mode):
    ended = run({"scripts/main.py": MAIN, ".mobulaproject": "send = ignored-files, variables"}, mode)
    assert ended.stdout.splitlines() == [
        "19 far blue ['--fast'] 09",
        "large large large",
        "late late",
        *("aa", "bb", "cc"),
        "why not False",
        "[(7,)]",
        "x y",
        "True echo failed page x y",
    ], ended.stderr


@pytest.mark.parametrize("mode", ["on", "copy"] if CLUSTER else ["on"])
def test_trials_ranks_steps_and_replicas_have_the_whole_project_with_fixed_code(run, mode):
    ended = run({"scripts/main.py": LIBRARIES, ".mobulaproject": "send = ignored-files, variables"}, mode)
    facts = "19 2 far blue 70"
    wanted = [f"own|{facts} 2|{facts}", f"{facts}|{facts}|{facts}", "rank shared-1 shared-2 step"]
    assert [line for line in ended.stdout.splitlines() if "|" in line or "shared" in line] == wanted, ended.stderr


@pytest.mark.skipif(not CLUSTER, reason="embedded, no work outlasts its program")
def test_fetch_collects_the_file_that_an_actor_has_written_after_its_program(run):
    script = """
        import os, pathlib, subprocess, sys, mobula

        @mobula.remote(name="late", namespace="files", lifetime="detached", get_if_exists=True)
        class Clerk:
            def write(self, name):
                pathlib.Path(name).write_text("here")

        clerk = Clerk.remote()
        if os.path.exists("early"):
            mobula.get(clerk.write.remote("late"))
            subprocess.run([sys.executable, "-m", "mobula", "fetch"])
            mobula.kill(clerk)
            print(pathlib.Path("late").read_text())
        else:
            mobula.get(clerk.write.remote("early"))
    """
    ends = [run({"scripts/main.py": script}, "copy") for _ in range(2)]
    assert [one.stdout for one in ends] == ["", "here\n"], [one.stderr for one in ends]


@pytest.mark.skipif(not CLUSTER, reason="embedded, nothing is sent")
def test_a_search_in_a_folder_that_has_stayed_behind_names_the_line_of_consent(run):
    script = "import glob, mobula\nmobula.get(mobula.remote(lambda: glob.glob('data/*')).remote())"
    error = run({"scripts/main.py": script}, "copy").stderr.rpartition("IgnoredFileError")[2]
    assert "looks for data/" in error
    assert "send = ignored-files, variables" in error


def test_only_paths_into_the_folder_change_in_a_worker_and_they_change_back(monkeypatch):
    monkeypatch.setattr(moved_paths, "_folders", ("/shop", "/cache/1/files"))
    others = ["/shopping", "see /shop/a", b"/shop/a", "\udcff", list(range(100_000))]
    arrived = pickle.loads(moved_paths.arriving(memoryview(pickle.dumps(["/shop", others, {"/shop/ä": 1}], 5))))
    assert arrived == ["/cache/1/files", others, {"/cache/1/files/ä": 1}]
    assert pickle.loads(moved_paths.leaving(pickle.dumps(arrived, 5))) == ["/shop", others, {"/shop/ä": 1}]
