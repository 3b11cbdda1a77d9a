"""Whatever trials and replicas do to large files, they get the results of a plain run, and the user's files stay."""

import json
import os
import random
import shutil
import sqlite3
import subprocess
import sys
from pathlib import Path

import pytest
from remote_tools import CLUSTER, LIMIT_SECONDS

import mobula

FIRST_SEED, SEED_COUNT = int(os.environ.get("TRIAL_DATA_SEED", "0")), int(os.environ.get("TRIAL_DATA_SEEDS", "1"))
LARGE_BYTES = 33 << 20
FILES = ["large.bin", "data/other.bin", "small.bin"]
WRITES = ["read", "open", "append", "mmap", "c_write", "c_create", "truncate", "shell", "replace", "remove", "sqlite"]

WORK = """
import ctypes, mmap, os, sqlite3, subprocess, zlib
from pathlib import Path

def from_c(name, mode, mark):
    c = ctypes.CDLL(None)
    c.fopen.restype = ctypes.c_void_p
    file = ctypes.c_void_p(c.fopen(name.encode(), mode))
    assert file, name
    c.fputs(mark, file)
    c.fclose(file)

def write(kind, name, mark):
    if kind == "sqlite":
        with sqlite3.connect("shop.db") as shop:
            shop.execute("insert into marks values (?)", [mark])
        shop.close()
    elif kind == "open":
        Path(name).write_bytes(mark)
    elif kind == "c_create":
        from_c(name, b"w", mark)
    elif not os.path.exists(name):
        return
    elif kind == "append":
        with open(name, "ab") as file:
            file.write(mark)
    elif kind == "mmap":
        with open(name, "r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
            memory[:1] = mark[-1:]
    elif kind == "c_write":
        from_c(name, b"r+", mark)
    elif kind == "truncate":
        os.truncate(name, 3)
    elif kind == "shell":
        subprocess.run(f"echo {mark.decode()} >> {name}", shell=True, check=True)
    elif kind == "replace":
        Path("draft").write_bytes(mark)
        os.replace("draft", name)
    elif kind == "remove":
        os.remove(name)

def contents(names):
    shop = sqlite3.connect("shop.db")
    marks = shop.execute("select * from marks").fetchall()
    shop.close()
    return str([marks, *(os.path.exists(name) and zlib.crc32(Path(name).read_bytes()) for name in names)])

def follow(plan, number):
    for kind, name in plan["trials"][number]:
        write(kind, name, f"trial{number}".encode())
        yield contents(plan["files"])
"""

MAIN = """
import json, mobula, work
from pathlib import Path
PLAN = json.loads(Path("plan.json").read_text())

def fit(config):
    return {"score": 1, "seen": json.dumps(list(work.follow(PLAN, config["n"])))}

class Replica:
    def follow(self):
        return list(work.follow(PLAN, 0))

numbers = {"n": {"choice": list(range(len(PLAN["trials"])))}}
search = mobula.sweep(PLAN["name"], fit, space=numbers, search="grid", maximize="score", cpus=0.5, quiet=True)
service = mobula.deploy(PLAN["name"], Replica, listen={"port": 0})
seen = [json.loads(one.metrics["seen"]) for one in search.trials]
print(json.dumps([*seen, service.handle().follow()]))
service.remove()
"""

PLAIN = "import json, sys, work; print(json.dumps(list(work.follow(json.load(open('plan.json')), int(sys.argv[1])))))"


def python(folder, *arguments, **variables):
    environment = os.environ | variables | {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    environment.pop("MOBULA_ADDRESS", None)
    command = [sys.executable, "-B", *arguments]
    ended = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=LIMIT_SECONDS)
    assert ended.returncode == 0, ended.stderr
    return json.loads(ended.stdout.splitlines()[-1])


def stamps(folder):
    return {
        name: (Path(folder, name).stat().st_size, Path(folder, name).stat().st_mtime_ns) for name in [*FILES, "shop.db"]
    }


def make_project(folder, seed):
    draw = random.Random(seed)
    (folder / "data").mkdir(parents=True)
    for name in FILES:
        with open(folder / name, "wb") as file:
            file.write(draw.randbytes(100))
            file.truncate(100 if name == "small.bin" else LARGE_BYTES + draw.randrange(1 << 20))
    with sqlite3.connect(folder / "shop.db") as shop:
        shop.execute(f"pragma journal_mode = {draw.choice(['wal', 'delete'])}")
        shop.execute("create table marks (mark)")
        shop.execute("create table padding as select zeroblob(?)", [draw.choice([1, LARGE_BYTES])])
    shop.close()
    kinds = [*draw.sample(WRITES, len(WRITES)), "c_write"]
    writes = [(kind, draw.choice(FILES) if kind != "c_write" else FILES[0]) for kind in kinds]
    trials = [writes[start::4] for start in (3, 2, 1, 0)]
    plan = {"name": f"data-{seed}-{os.getpid()}", "files": FILES, "trials": trials}
    for name, text in {"plan.json": json.dumps(plan), "work.py": WORK, "main.py": MAIN, "pyproject.toml": ""}.items():
        (folder / name).write_text(text)
    return len(trials)


@pytest.mark.parametrize("seed", range(FIRST_SEED, FIRST_SEED + SEED_COUNT))
def test_drawn_writes_end_as_in_a_plain_run_and_never_reach_the_users_files(tmp_path, seed):
    folder = tmp_path / "project"
    plain = []
    for number in range(make_project(folder, seed)):
        own = shutil.copytree(folder, tmp_path / "plain")
        plain.append(python(own, "-c", PLAIN, str(number)))
        shutil.rmtree(own)
    before = stamps(folder)

    assert python(folder, "main.py", MOBULA_DIR=CLUSTER or str(tmp_path / "state")) == [*plain, plain[0]]
    assert stamps(folder) == before
    shutil.rmtree(folder)
