import base64
import io
import json
import pickle
import struct
import subprocess
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import urlsplit

import pytest

import mobula
from mobula._client import cluster, values
from mobula._client.archive import pack


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.bodies.append(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        self.server.paths.append(self.path)
        known = self.headers["Authorization"] == "Bearer secret"
        problem = {"code": "TOKEN_INVALID", "detail": "Get a new one."}
        answer = self.server.answers.get(urlsplit(self.path).path.removeprefix("/api/v1"), {}) if known else problem
        self.send_response(200 if known else 401)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


@pytest.fixture
def server(monkeypatch, tmp_path):
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.answers, server.bodies, server.paths = {}, [], []
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        monkeypatch.setenv("MOBULA_ADDRESS", f"http://127.0.0.1:{server.server_port}")
        monkeypatch.setenv("MOBULA_DIR", str(tmp_path))
        monkeypatch.delenv("MOBULA_PROJECT", raising=False)
        monkeypatch.delenv("MOBULA_TOKEN", raising=False)
        (tmp_path / "token").write_text("secret\n")
        yield server
        server.shutdown()


def test_an_error_has_the_code_and_the_remedy_of_the_server(server):
    with pytest.raises(mobula.MobulaError, match=r"Get a new one. \[TOKEN_INVALID]") as caught:
        mobula.connect(token="old")
    assert pickle.loads(pickle.dumps(caught.value)).code == "TOKEN_INVALID"


def test_a_job_does_not_take_the_token_of_its_node(server, monkeypatch):
    monkeypatch.setenv("MOBULA_JOB_TOKEN", "of a job")
    with pytest.raises(mobula.MobulaError, match="TOKEN_NEEDED"):
        mobula.connect()


def test_the_project_is_part_of_every_address(server, monkeypatch):
    monkeypatch.setenv("MOBULA_PROJECT", "sales")
    mobula.connect()
    mobula.connect(project="a/b")
    assert server.paths == ["/p/sales/api/v1/workflows?limit=1", "/p/a%2Fb/api/v1/workflows?limit=1"]


def test_a_sweep_is_a_workflow_file_and_its_mistakes_come_back(server, tmp_path):
    mistake = {"file": "a.yaml", "line": 2, "column": 3, "message": "wrong"}
    outcome = {"state": "failed", "code": "DEFINITION_INVALID", "mistakes": [mistake], "output": ["a.yaml:2:3: wrong"]}
    server.answers["/definitions"] = outcome
    (tmp_path / "code").mkdir()

    with pytest.raises(mobula.DefinitionError) as caught:
        mobula.connect(folder=tmp_path / "code").sweep("digits", "digits:train", max_failures=1, space={"a_b": [1]})

    assert caught.value.mistakes == [("a.yaml", 2, 3, "wrong")]
    file = json.loads(zipfile.ZipFile(io.BytesIO(server.bodies[-1])).read("mobula-client.yaml"))
    assert file["steps"]["digits"]["sweep"] == {"python": "digits:train", "max-failures": 1, "space": {"a_b": [1]}}


def test_a_mistake_in_a_keyword_comes_first_and_is_quoted(server, tmp_path):
    mistake = {"file": "mobula-client.yaml", "line": 6, "column": 15, "message": "wrong"}
    output = ["uv: Resolved 10 packages", "mobula-client.yaml:6:15: wrong"]
    server.answers["/definitions"] = {"state": "failed", "code": "X", "mistakes": [mistake], "output": output}
    client = mobula.connect(folder=tmp_path)

    with pytest.raises(mobula.DefinitionError, match=r'^At "python": "digits:trian": wrong'):
        client.sweep("digits", "digits:trian")
    with pytest.raises(TypeError, match=r"^space\['width'] is a range"):
        client.sweep("digits", "digits:train", space={"width": range(9)})


def test_a_result_that_needs_a_missing_package_says_so():
    pickled = b"cnot_installed\nModel\n."
    packed = struct.pack("<3q", 0, 1, len(pickled)).ljust(64, b"\0") + pickled
    result = {"best": {"type": "not_installed.Model", "bytes": {"base64": base64.b64encode(packed).decode()}}}

    with pytest.raises(mobula.MobulaError, match=r"\['best'] is a not_installed.Model.* Install the package here"):
        values._restored(result, "The result", allow_pickle=True)


def test_watch_prints_no_frames_of_java(server, capsys):
    failure = {"step": "fit", "kind": "failure", "text": "No metric\n\tat Scorer.read(Scorer.java:50)"}
    output = {"step": "fit", "kind": "output", "text": "\tat home"}
    server.answers |= {
        "/runs/a/logs": {"entries": [output, failure], "ended": True},
        "/runs/a/progress": {"names": []},
        "/sweeps": {"items": []},
        "/training": {"items": []},
        "/run-events": {"next": 0},
        "/runs/a": {"run": {"state": "failed"}, "actions": ["retry"]},
    }

    with pytest.raises(mobula.RunFailed):
        mobula.connect().run("a").watch()
    assert capsys.readouterr().err == "(fit) \tat home\n(fit) No metric\n"


@pytest.mark.parametrize("state", ["failed", "cancelled"])
@pytest.mark.parametrize(
    ("run", "actions", "advice"),
    [
        ({}, ["retry"], "a run of Client.sweep() or Client.train() must be started again"),
        ({"parent": "nightly-1"}, ["delete"], "Retry the run nightly-1"),
        ({}, ["delete"], "Start its program again"),
    ],
)
def test_a_failure_recommends_only_a_retry_that_the_run_allows(server, state, run, actions, advice):
    server.answers |= {"/run-events": {"next": 0}, "/runs/a": {"run": {"state": state, **run}, "actions": actions}}

    with pytest.raises(mobula.RunFailed) as caught:
        mobula.connect().run("a").result()
    assert advice in str(caught.value)
    assert ("retry()" in str(caught.value)) == ("retry" in actions)


@pytest.mark.parametrize("value", [(1, 2), {1: 2}, float("nan"), b""])
def test_an_input_that_json_would_change_is_refused(server, value):
    with pytest.raises(TypeError, match=r"The input\['rows']\[0]"):
        mobula.connect().start_registered("nightly", {"rows": [value]})


def test_the_archive_has_the_files_that_git_keeps(tmp_path):
    rules = ["*.log", "!keep.log", "/top", "data/", "a/**/z", "[x-y]?.txt", r"\#1", "deep/**"]
    (tmp_path / ".gitignore").write_text("\n".join(rules))
    names = [
        "m.log",
        "s/keep.log",
        "top",
        "s/top",
        "s/data/f",
        "t/data",
        "a/z",
        "a/b/c/z",
        "x1.txt",
        "w1.txt",
        "#1",
        "deep/e/f",
    ]
    for name in names:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    listing = ["git", "ls-files", "--others", "--exclude-per-directory=.gitignore"]
    kept = subprocess.check_output(listing, cwd=tmp_path, text=True).split()
    (tmp_path / ".env").touch()

    with pack(tmp_path, {}) as archive:
        assert zipfile.ZipFile(archive).namelist() == sorted(kept)


@pytest.mark.parametrize("refusal", ["NO_CLUSTER", "CONNECTION_REFUSED"])
def test_connect_starts_a_cluster_that_has_stopped_or_crashed(server, tmp_path, monkeypatch, capsys, refusal):
    url, up = f"http://127.0.0.1:{server.server_port}", tmp_path / "up"
    script = f'if [ "$1" = cluster ]; then echo "$@" >{up}; '
    script += f'elif [ -e {up} ]; then echo {url}; else echo "$0" >"$MOBULA_OUTCOME"; exit 1; fi'
    monkeypatch.setattr(cluster, "launcher", lambda: ["sh", "-c", script, json.dumps({"code": refusal})])
    monkeypatch.delenv("MOBULA_ADDRESS")
    (tmp_path / "supervisor.json").touch()

    assert mobula.connect().url == mobula.connect().url == url
    assert up.read_text() == "cluster up --nodes 1\n"
    assert capsys.readouterr().err.count("until you call `mobula cluster down`") == 1


@pytest.mark.parametrize(
    ("outcome", "code", "message"),
    [
        ('{"code": "VERSION_MISMATCH", "message": "Upgrade it."}', "VERSION_MISMATCH", "^Upgrade it"),
        ("", "NO_CLUSTER", "^No cluster runs from .* neither the command nor a JDK"),
    ],
)
def test_the_words_of_a_command_decide_nothing(server, tmp_path, monkeypatch, outcome, code, message):
    script = f'echo "$1" >>{tmp_path}/calls; echo "No cluster runs from [CONNECTION_REFUSED]" >&2; '
    script += '[ -z "$0" ] || echo "$0" >"$MOBULA_OUTCOME"; exit 1'
    monkeypatch.setattr(cluster, "launcher", lambda: ["sh", "-c", script, outcome])
    monkeypatch.delenv("MOBULA_ADDRESS")

    with pytest.raises(mobula.MobulaError, match=message) as caught:
        mobula.connect()

    assert caught.value.code == code
    assert (tmp_path / "calls").read_text() == "ui\n"


def test_the_package_of_a_clone_uses_the_launcher_of_the_clone(pytestconfig):
    assert cluster.launcher() == ["bash", str(pytestconfig.rootpath.resolve() / "mobula")]
