"""The Python code in the manual's pages about tasks, actors and objects."""

import re

import pytest

import mobula

pytestmark = pytest.mark.usefixtures("shared_init", "time_limit")


def test_the_programs_of_the_manual_run(pytestconfig, capsys):
    page = (pytestconfig.rootpath / "docs/tasks.md").read_text()
    exec("".join(re.findall(r"```python\n(.*?)```", page, re.DOTALL)), {"__name__": "__main__"})
    assert re.search(r"squares.py\n(.+)", page)[1] in capsys.readouterr().out


@pytest.mark.parametrize(
    ("name", "result"),
    [("README.md", "sums of squares: [1, 5, 14, 30]"), ("docs/guides/scale.md", "8444396 primes below 150000000")],
)
def test_each_program_of_a_first_page_prints_what_the_page_shows(name, result, pytestconfig, capsys):
    page = (pytestconfig.rootpath / name).read_text("utf-8")
    programs = re.findall(r"```python\n(.*?)```", page, re.DOTALL)
    assert programs and result in page
    for program in programs:
        exec(program, {"__name__": "__main__"})
        assert result in capsys.readouterr().out


def run_guide(page, capsys):
    """Runs the Python tabs as one script, and compares the output of each with the block that follows it."""
    script = {"__name__": "__main__"}
    tabs = re.findall(r"```python\n(.*?)```\n<!-- /tabs -->\n(?:\n```(?:text|console)\n(.*?)```)?", page, re.DOTALL)
    assert 0 < len(tabs) == page.count("```python")
    for code, shown in tabs:
        exec(code, script)
        lines = re.split(r"\$ python .*\n", shown)[-1].splitlines()
        assert {line for line in lines if "java." not in line} <= set(capsys.readouterr().out.splitlines())
    return script


@pytest.fixture
def guide(pytestconfig):
    return lambda name: (pytestconfig.rootpath / "docs/guides" / name).read_text("utf-8")


def test_the_guide_to_tasks(guide, capsys):
    script = run_guide(guide("tasks.md"), capsys)
    assert mobula.get(script["add_up"].remote(1, 2_000)) == 2_001_000
    assert len(mobula.get(script["image"])) == 1_001


def test_the_guide_to_actors(guide, capsys):
    script = run_guide(guide("actors.md"), capsys)
    mobula.kill(script["visits"])
    assert mobula.get(script["counter"].add.remote(2)) == 2


def test_the_guide_to_objects(guide, capsys):
    run_guide(guide("objects.md"), capsys)


def test_the_broken_program_shows_the_trace_of_its_task(guide, capsys):
    [program] = re.findall(r"```python\n(.*?)```", guide("debugging.md"), re.DOTALL)
    exec(program, {"__name__": "__main__"})
    assert re.search(r"In worker .*in parse.*'12,50'", capsys.readouterr().err, re.DOTALL)
