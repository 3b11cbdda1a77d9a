"""Marked secrets in files, variables, arguments and globals reach no disk and no HTTP answer of a cluster."""

import base64
import contextlib
import io
import json
import os
import re
import subprocess
import sys
import time
import zipfile
import zlib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from remote_tools import CLUSTER

import mobula
from mobula._values.moved_paths import is_placeholder

pytestmark = pytest.mark.skipif(not CLUSTER, reason="only a cluster has other machines")

SETTINGS = """
RATE = 1
TOKEN = LARGE = OF_FLOW = None

class Database:
    PASSWORD = None

def rate():
    return RATE

def log_in():
    return TOKEN
"""

PROBES = """
import os, sys, settings

def seen():
    return [settings.rate(), *(length(read) for read in (
        lambda: os.environ["PLANTED"],
        lambda: os.environ["PLANTED_LATER"],
        lambda: sys.argv[2],
        lambda: getattr(settings, "token".upper()),
        lambda: vars(settings.Database)["password".upper()],
    ))]

def length(read):
    try:
        return len(read())
    except Exception as error:
        return "refused" if "send = " in str(error) else repr(error)
"""

WITH_INIT = """
import json, os, sys, mobula, probes, settings

KEY = os.environ["PLANTED"].replace("variable", "script")

def main(name=os.environ["MOBULA_TEST_NAME"]):
    address = mobula.init(namespace=name, runtime_env={"env_vars": {"OF_INIT": KEY + "init"}})["address"]
    settings.RATE, settings.TOKEN = 2, open("notes.txt").read()
    settings.Database.PASSWORD = os.environ["PLANTED_LATER"] = settings.log_in()

    class Looker(mobula.Restorable):
        def __init__(self, *_): pass
        def look(self): return seen()
        def snapshot(self): return 0
        def restore(self, state): pass

    def report(_):
        return {"equal": float(seen() == first)}

    first = mobula.get(mobula.remote(lambda look: look()).remote(probes.seen))
    own = {"runtime_env": {"env_vars": {"OF_ACTOR": KEY + "option"}}}
    actor = mobula.remote(Looker).options(name=name, lifetime="detached", **own).remote(KEY + "constructor")
    keys = mobula.by_key(name).options(**own).define(Looker, KEY + "constructor")
    service = mobula.deploy(name, Looker, model=[KEY + "model"], listen={"port": 0})
    others = [*mobula.get([actor.look.remote(), keys.of("a").look.remote()]), service.handle().look()]
    search = mobula.sweep(name, report, space={"n": {"choice": [1]}}, search="grid", maximize="equal", quiet=True)
    trained = mobula.train(name, lambda worker: worker.report(**report(0)), workers=1)
    settings.LARGE = (KEY + "large").ljust(17 << 20)
    others.append(mobula.start(flow, deployment=name + "-step").result())
    differing = [one for one in others if list(one) != first]
    print(json.dumps([address, first, differing, search.best.value, trained.metrics["equal"]]))

def seen():
    assert os.environ["OF_INIT"] == KEY + "init"
    return probes.seen()

def with_large():
    assert probes.length(lambda: settings.LARGE) == ("refused" if "refused" in seen() else 17 << 20)
    return seen()

def with_change():
    return len(settings.OF_FLOW)

class Changed:
    def __init__(self): assert len(settings.OF_FLOW) == 1 << 17
    def look(self): pass

@mobula.workflow
def flow(w, deployment):
    w, settings.OF_FLOW = w.options(retry=0), (KEY + "workflow").ljust(1 << 17)  # a small step lies on no disk
    w.deploy(deployment, Changed, listen={"port": 0})
    assert w.task("changed", with_change) == 1 << 17
    assert w.map("unnamed", [1], lambda _, padding: len(KEY), " " * (1 << 17)) == [23]
    return w.task("look", with_large)

main()
"""

CLEAN_UP = """
import sys, mobula
for name in sys.argv[1:]:
    mobula.kill(mobula.get_actor(name, namespace=name))
    mobula.by_key(name, name).remove()
    mobula.get_service(name).remove()
    mobula.get_service(name + "-step").remove()
"""

WITH_CONNECT = """
import os, sys, mobula, settings

def rate():
    try:
        return settings.RATE * len(sys.argv[2])
    except RuntimeError as error:
        return settings.RATE * ("send = " in str(error))

@mobula.workflow
def through_client(w):
    return w.task("rate", rate)

settings.RATE, settings.TOKEN = 2, open("notes.txt").read()
client = mobula.connect()
client.schedule(through_client, cron="@yearly", start_paused=True)
print(client.start(through_client).result())
"""

JAVA = """
import io.mobula.api.*;
import io.mobula.serve.Serve;
import io.mobula.tune.*;
import io.mobula.workflow.*;

static String seen() {
    try {
        return System.getenv("PLANTED").length() + " " + System.getProperty("password").length();
    } catch (RuntimeException withheld) {
        return withheld.getMessage().contains("send = ") ? "refused" : withheld.toString();
    }
}

static class Looker implements Restorable<Integer> {
    String look() { return seen(); }
    public Integer snapshot() { return 0; }
    public void restore(Integer saved) {}
}

record Config(@Uniform(min = 0, max = 1) double rate) {}

record Seen(double hash) {}

void main() {
    String name = System.getenv("MOBULA_TEST_NAME") + "-java";
    try (Mobula mobula = Mobula.connect(); Serve serve = Serve.on(mobula)) {
        String first = mobula.submit(() -> seen()).get();
        var looker = mobula.actor().name(name).detached().start(Looker::new);
        var keys = mobula.byKey(Looker.class, name).define(_ -> new Looker());
        serve.deployment(name, Looker.class).deploy(Looker::new);
        Workflow<Integer, String> flow = Workflow.define(name, (w, _) -> w.task("look", () -> seen()));
        Results<Config, Seen> search = Tuner.over(SearchSpace.of(Config.class)).minimize(Seen::hash).trials(1)
                .fit(mobula, name, (_, trial) -> trial.report(new Seen(seen().hashCode())));
        IO.println(String.join(",", new TreeSet<>(List.of(
                first,
                looker.call(Looker::look).get(),
                keys.of("a").call(Looker::look).get(),
                serve.handle(name, Looker.class).call(Looker::look).get(),
                Workflows.on(mobula).start(flow, 1).result(),
                search.best().value().orElseThrow() == first.hashCode() ? first : "the trial differs"))));
        looker.kill();
        keys.remove();
    }
}
"""

YAML = """
name: private
steps:
  command: {shell: echo done}
  function: {python: "settings:rate"}
"""

MARK = re.compile(rb"planted-[0-9a-f]{8}-[a-z]+")
ZLIB_HEAD = re.compile(rb"\x78[\x01\x5e\x9c\xda]")
PICKLE_AS_TEXT = re.compile(rb"gAWV(?:[A-Za-z0-9+/]{4})+")
MAX_UNPACKED_BYTES = 8 << 20


def marks_in(data):
    """Also looks into zip files, and into the compressed archives and the pickles in Base64 within other data."""
    found = set(MARK.findall(data)).union(*(MARK.findall(base64.b64decode(x)) for x in PICKLE_AS_TEXT.findall(data)))
    if data.startswith(b"PK\3\4"):
        with contextlib.suppress(zipfile.BadZipFile), zipfile.ZipFile(io.BytesIO(data)) as archive:
            if not any(name.endswith(".class") for name in archive.namelist()):  # Mobula's own jars are large
                found = found.union(*(marks_in(archive.read(name)) for name in archive.namelist()))
    elif len(data) <= MAX_UNPACKED_BYTES:
        for head in ZLIB_HEAD.finditer(data):
            with contextlib.suppress(zlib.error):
                found.update(MARK.findall(zlib.decompressobj().decompress(memoryview(data)[head.start() :])))
    return found


def files_since(start, *folders):
    """Does not open placeholders, because that would fail the work that runs."""
    for top, inner, names in (step for folder in folders for step in os.walk(folder)):
        inner[:] = (name for name in inner if not is_placeholder(f"{top}/{name}"))
        for file in (Path(top, name) for name in names):
            with contextlib.suppress(OSError):  # the cluster goes on
                facts = file.lstat()
                if facts.st_ctime >= start and facts.st_size and file.is_file() and not file.is_symlink():
                    yield str(file), file.read_bytes()


def answers(api, deployment):
    """The answers to each GET without further parameters, for the newest items of each list."""
    paths = [path.removeprefix("/api/v1") for path, one in api.get("/openapi.json")["paths"].items() if "get" in one]
    lists = {"runs": "/runs", "sweeps": "/sweeps", "training": "/training", "jobs": "/jobs", "nodes": "/nodes"}
    for path in paths:
        kind, *rest = path.split("/")[1:]
        if "{" not in path:
            wanted = [path] * (kind not in ("run-events", "run-changes"))  # these wait for news
        elif kind in lists and rest[-1] != "stack":
            items = api.get(lists[kind])["items"][:8]
            wanted = [re.sub(r"\{(\w+)}", lambda key, item=item: str(item.get(key[1])), path) for item in items]
        else:
            wanted = [re.sub(r"\{\w+}", deployment, path)]
        for one in wanted:
            with contextlib.suppress(mobula.MobulaError):
                yield f"GET {one}", api.request("GET", one, {})[1]


class Project:
    """Has planted the marks, and runs programs as if the nodes were other machines."""

    def __init__(self, folder, mark, consent):
        self.folder, self.mark, self.name = folder, mark, f"{consent}-{os.urandom(4).hex()}"
        ignored = {"notes.txt": f"{mark}-global", ".env": f"KEY={mark}-file", "keys/old.pem": f"{mark}-file"}
        scripts = {"settings.py": SETTINGS, "probes.py": PROBES, "main.py": WITH_INIT, "upload.py": WITH_CONNECT}
        others = {"clean.py": CLEAN_UP, "Main.java": JAVA, "flow.yaml": YAML, "open.txt": f"{mark}-open"}
        rules = {".gitignore": "notes.txt\nkeys/", ".mobulaproject": f"send = {consent}"}
        (folder / "keys").mkdir(parents=True)
        for name, text in (ignored | scripts | others | rules).items():
            (folder / name).write_text(text)
        subprocess.run(["git", "init", "-q"], cwd=folder, check=True)

    def run(self, *words, **more):
        """Returns the last line of the output."""
        variables = {"MOBULA_FILES": "copy", "MOBULA_TEST_NAME": self.name, "PLANTED": f"{self.mark}-variable"}
        variables |= {"PYTHONPATH": str(Path(mobula.__file__).parents[1])} | more
        command = [sys.executable, *words]
        ended = subprocess.run(command, cwd=self.folder, env=os.environ | variables, capture_output=True, text=True)
        assert ended.returncode == 0, ended.stderr
        return "".join(ended.stdout.splitlines()[-1:])

    def seen_by_work(self):
        password = "--password", f"{self.mark}-argument"
        address, *in_python = json.loads(self.run("main.py", *password))
        java = "-m", "mobula", "run", f"-Dpassword={self.mark}-property", "Main.java", *password
        return in_python, self.run(*java, MOBULA_ADDRESS=address)


def test_no_node_stores_or_shows_a_private_value(monkeypatch, tmp_path):
    monkeypatch.setenv("MOBULA_DIR", CLUSTER)
    start, mark = time.time() - 1, f"planted-{os.urandom(4).hex()}"
    refusing, agreeing = (Project(tmp_path / consent, mark, consent) for consent in ("none", "variables"))

    with ThreadPoolExecutor() as pool:
        without_consent, with_consent = pool.map(Project.seen_by_work, (refusing, agreeing))
    assert without_consent == ([[2, *["refused"] * 5], [], 1, 1], "refused")
    assert refusing.run("upload.py", "--password", f"{mark}-argument") == "2"
    refusing.run("-m", "mobula", "workflow", "run", "flow.yaml")
    assert with_consent == ([[2, 25, 23, 25, 23, 23], [], 1, 1], "25 25")
    refusing.run("-m", "mobula", "backup", "create", tmp_path / "backup")

    cache = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"), "mobula")
    files = list(files_since(start, CLUSTER, cache, tmp_path / "backup"))
    places = [*files, *answers(mobula.connect()._api, agreeing.name)]
    refusing.run("clean.py", refusing.name, agreeing.name)
    found = {(place, one.decode()) for place, data in places for one in marks_in(data) if mark.encode() in one}
    assert {(place, one) for place, one in found if not one.endswith("-open")} == set()
    for top in cache, tmp_path / "backup":  # the search finds a file that may travel
        assert any(place.startswith(str(top)) for place, _ in found)
