"""How the client finds a cluster, and what it says when it cannot reach one."""

import json
import os
import pickle
import shutil
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from control_api import ControlApi, Raw, problem

import mobula
from mobula._client import cluster
from mobula._settings.variables import refuse_misspelt


@pytest.fixture
def pauses(monkeypatch):
    pauses = []
    monkeypatch.setattr(time, "sleep", pauses.append)
    return pauses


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
    assert server.addresses == ["/p/sales/api/v1/workflows?limit=1", "/p/a%2Fb/api/v1/workflows?limit=1"]


def test_a_token_comes_from_the_argument_then_the_variable_then_the_file(server, tmp_path, monkeypatch):
    monkeypatch.setenv("MOBULA_TOKEN", "old")
    assert mobula.connect(server.url + "/", token="secret").url == server.url
    with pytest.raises(mobula.MobulaError, match="TOKEN_INVALID"):
        mobula.connect()

    monkeypatch.delenv("MOBULA_TOKEN")
    (tmp_path / "token").unlink()
    with pytest.raises(mobula.MobulaError, match=r"token cannot be read \(No such file .* Set MOBULA_TOKEN"):
        mobula.connect()


@pytest.mark.parametrize(
    ("existing", "home", "expected"),
    [
        ([], "{}/home", "home"),
        (["home"], "{}/home", "home"),
        (["account"], "{}/home", "account"),
        (["account", "home"], "{}/home", "account"),
        ([], "{}/missing", "account"),
        ([], "", "account"),
    ],
)
@pytest.mark.parametrize("source", ["list of users", "option of Java"])
def test_the_folder_is_in_home_unless_the_account_has_one(existing, home, expected, source, tmp_path, monkeypatch):
    """`UserHomeTest` has these cases for Java."""
    for name in ("account", "home"):
        (tmp_path / name / (".mobula" if name in existing else "")).mkdir(parents=True)
    for name in ("MOBULA_DIR", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("HOME", home.format(tmp_path))
    if source == "list of users":
        monkeypatch.setattr("pwd.getpwuid", lambda _: SimpleNamespace(pw_dir=str(tmp_path / "account")))
    else:
        monkeypatch.setenv("JAVA_TOOL_OPTIONS", f"-Xmx1g -Duser.home={tmp_path}/account -ea")
    assert cluster.mobula_folder() == tmp_path / expected / ".mobula"


def test_a_tunnel_that_has_ended_is_opened_again(server, tmp_path, monkeypatch):
    (tmp_path / "tunnels").touch()
    monkeypatch.delenv("MOBULA_ADDRESS")
    with socket.socket() as ended:
        ended.bind(("127.0.0.1", 0))
        urls = [server.url, f"http://127.0.0.1:{ended.getsockname()[1]}"]
        monkeypatch.setattr(cluster, "_url", lambda *_, **__: urls.pop())
        mobula.connect(project="sales")
    assert server.addresses == ["/p/sales/api/v1/workflows?limit=1"]


def test_a_port_without_a_server_fails_at_once(pauses):
    with socket.socket() as unused, pytest.raises(mobula.MobulaError, match="Check the address") as caught:
        unused.bind(("127.0.0.1", 0))
        mobula.connect(f"http://127.0.0.1:{unused.getsockname()[1]}", token="secret")
    assert (caught.value.code, pauses) == ("CONNECTION_REFUSED", [])


@pytest.mark.parametrize(
    ("answer", "code"),
    [
        (Raw(404, b"<html>"), "NOT_FOUND"),
        (Raw(403, b"[]"), "NOT_FOUND"),
        (Raw(302, b"", (("Location", "/api/v1/serving"),)), "NOT_FOUND"),
        (Raw(502, b'{"message": "Bad gateway"}'), "UNAVAILABLE"),
    ],
)
def test_an_answer_of_another_program_is_named_and_not_followed(server, answer, code):
    server.answers["/workflows"] = answer
    with pytest.raises(mobula.MobulaError, match=f"has answered {answer.status} .* not as Mobula does") as caught:
        mobula.connect()
    assert (caught.value.code, len(server.requests)) == (code, 1)


def test_a_read_outlasts_a_restart_of_the_node(server, pauses):
    away = [Raw(0), problem(503, "UNAVAILABLE", "It starts.")]
    server.answers["/runs/a"] = [{}, *away, {"run": {"state": "paused"}}]
    assert mobula.connect().run("a").state() == "paused"
    assert len(pauses) == 2


@pytest.mark.parametrize(
    ("answer", "code", "seconds"),
    [(Raw(0), "CONNECTION_REFUSED", range(30, 60)), (problem(404, "NOT_FOUND", "No run a."), "NOT_FOUND", range(1))],
)
def test_a_read_gives_up_after_half_a_minute_and_a_refusal_is_final(server, pauses, answer, code, seconds):
    server.answers["/runs/a"] = answer
    with pytest.raises(mobula.MobulaError) as caught:
        mobula.connect().run("a")
    assert caught.value.code == code and int(sum(pauses)) in seconds


def test_a_change_without_an_answer_is_not_sent_again(server):
    server.answers["/workflows/pay/runs"] = Raw(0)
    with pytest.raises(mobula.MobulaError, match="the change may have been made"):
        mobula.connect().start_registered("pay")
    assert len(server.to("/workflows/pay/runs")) == 1


@pytest.mark.skipif(not shutil.which("openssl") and "CI" not in os.environ, reason="openssl makes the certificate")
def test_the_token_goes_only_to_a_server_with_a_trusted_certificate(document, tmp_path, monkeypatch):
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout own.key -out own.crt"
    names = "-subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(f"{request} {names}".split(), cwd=tmp_path, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "own.crt", tmp_path / "own.key")
    server = ControlApi(document)
    server.socket = context.wrap_socket(server.socket, server_side=True)
    url = server.url.replace("http", "https")

    with server:
        with pytest.raises(mobula.MobulaError, match=r"Set MOBULA_CA .*TLS_REFUSED"):
            mobula.connect(url, token="secret")
        assert server.addresses == []

        monkeypatch.setenv("MOBULA_CA", str(tmp_path / "own.crt"))
        mobula.connect(url, token="secret")
        monkeypatch.delenv("MOBULA_CA")
        os.renames(tmp_path / "own.crt", tmp_path / "tls/ca.crt")
        mobula.connect(url, token="secret")
        assert len(server.requests) == 2


def test_the_command_turns_the_address_of_a_node_into_a_url(server, tmp_path, monkeypatch):
    script = f'echo "$MOBULA_TOKEN $*" >{tmp_path}/call; echo {server.url}'
    monkeypatch.setattr(cluster, "launcher", lambda: ["sh", "-c", script, "mobula"])

    assert mobula.connect("left:7463", token="secret").url == server.url
    assert (tmp_path / "call").read_text() == "secret ui --url --address=left:7463\n"


@pytest.mark.parametrize("refusal", ["NO_CLUSTER", "CONNECTION_REFUSED"])
def test_connect_starts_a_cluster_that_has_stopped_or_crashed(server, tmp_path, monkeypatch, capsys, refusal):
    url, up = server.url, tmp_path / "up"
    script = f'if [ "$1" = cluster ]; then echo "$@" >{up}; '
    script += f'elif [ -e {up} ]; then echo {url}; else echo "$0" >"$MOBULA_OUTCOME"; exit 1; fi'
    monkeypatch.setattr(cluster, "launcher", lambda: ["sh", "-c", script, json.dumps({"code": refusal})])
    monkeypatch.delenv("MOBULA_ADDRESS")
    (tmp_path / "supervisor.json").touch()

    assert mobula.connect().url == mobula.connect().url == url
    assert up.read_text() == "cluster up --nodes 1\n"
    assert capsys.readouterr().err.count("until you call `mobula cluster down`") == 1


def test_connect_uses_a_started_cluster_whose_deployment_does_not_answer(server, tmp_path, monkeypatch):
    url, up = server.url, tmp_path / "up"
    incomplete = """'{"code": "START_INCOMPLETE"}'"""
    script = f'if [ "$1" = cluster ]; then touch {up}; echo {incomplete} >"$MOBULA_OUTCOME"; '
    script += f'elif [ -e {up} ]; then echo {url}; exit 0; else echo "$0" >"$MOBULA_OUTCOME"; fi; exit 1'
    monkeypatch.setattr(cluster, "launcher", lambda: ["sh", "-c", script, json.dumps({"code": "NO_CLUSTER"})])
    monkeypatch.delenv("MOBULA_ADDRESS")

    assert mobula.connect().url == url


@pytest.mark.parametrize(
    ("outcome", "code", "message"),
    [
        ('{"code": "VERSION_MISMATCH", "message": "Upgrade it."}', "VERSION_MISMATCH", "^Upgrade it"),
        ("", "NO_CLUSTER", "^No cluster runs from .* without the command and a JDK"),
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


@pytest.mark.parametrize(
    ("script", "status", "printed"),
    [
        ("mobula/_dist/mobula", 3, "mobula/_dist/mobula|runs|a b|{python}"),
        ("bin/mobula", 3, "bin/mobula|runs|a b|{python}"),
        ("bin/other", 1, "mobula: This package has no `mobula` command. Install the wheel"),
    ],
)
def test_the_command_of_an_installed_package_runs_the_launcher_with_this_python_first(
    tmp_path, script, status, printed
):
    shutil.copytree(Path(mobula.__file__).parent, tmp_path / "mobula")
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/bash").symlink_to(shutil.which("bash"))
    if "_dist" in script:
        (tmp_path / "mobula/_dist/bin").mkdir(parents=True)
        (tmp_path / "mobula/_dist/bin/common.sh").touch()
    (tmp_path / script).write_text('#!/bin/sh\necho "$0|$1|$2|${PATH%%:*}" >&2; exit 3')
    (tmp_path / script).chmod(0o755)

    command = [sys.executable, "-Bm", "mobula", "runs", "a b"]
    ended = subprocess.run(command, cwd=tmp_path, env={"PATH": str(tmp_path / "bin")}, capture_output=True, text=True)

    assert ended.returncode == status
    assert printed.format(python=os.path.dirname(sys.executable)) in ended.stderr


@pytest.mark.parametrize("name", ["PROJEKT", "PROJCET", "PROJECTS", "PROJCT"])
def test_a_misspelt_variable_is_refused_unless_the_right_one_is_set(server, monkeypatch, name):
    monkeypatch.setenv(f"MOBULA_{name}", "shop")
    with pytest.raises(
        mobula.MobulaError, match=f"MOBULA_{name} is no variable of Mobula. Did you mean MOBULA_PROJECT"
    ):
        mobula.connect()
    assert server.requests == []
    refuse_misspelt({f"MOBULA_{name}": "shop", "MOBULA_PROJECT": "shop"})


def test_other_variables_with_the_prefix_are_the_users_own(server, monkeypatch):
    for name, value in {"DIRS": "a", "PROJECT_ID": "7", "PROJECT2": "b", "TOKENS": "tcp://tokens:80"}.items():
        monkeypatch.setenv(f"MOBULA_{name}", value)
    assert mobula.connect().url == server.url
