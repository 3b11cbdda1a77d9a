"""Code that looks for a file which `.gitignore` has left out. An audit hook stays, so each case has its own process."""

import os
import subprocess
import sys

import pytest


@pytest.fixture(params=[(".mobula-left-out", "data//csv/pyi"), (".mobula-ignored", "/data/*.py\0data/")])
def run(project, request):
    def run(code):
        imports = "import glob, os, shutil\nfrom pathlib import Path\nimport lib.tools\n"
        name, ignored = request.param[0], f"{request.param[1]}\0lib/a.csv\0a.log"
        files = {name: ignored, "lib/tools.py": "", "texts/a.txt": "", "job.py": imports + code}
        start = "import os; from mobula._worker import ignored; ignored.guard(os.getcwd()); import job"
        variables = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
        return subprocess.run(
            [sys.executable, "-c", start], cwd=project(files), env=variables, capture_output=True, text=True
        )

    return run


@pytest.mark.parametrize(
    ("code", "path"),
    [
        ("list(Path('data').glob('*.csv'))", "data/"),
        ("list((Path(__file__).parent / 'data/2024').rglob('*'))", "data/"),
        ("glob.glob('d*/*.csv')", "data/"),
        ("list(Path().rglob('*.csv'))", "data/"),
        ("list(Path().rglob('*.py*'))", "data/"),
        ("list(os.walk('data'))", "data/"),
        ("os.makedirs('data', exist_ok=True); glob.glob('data/*.csv')", "data/"),
        ("Path('data').mkdir(exist_ok=True); list(Path('data').iterdir())", "data/"),
        ("try: open('data/a.csv')\nexcept FileNotFoundError: pass", "data/"),
        ("glob.glob('*.csv', root_dir='lib')", "lib/a.csv"),
        ("glob.glob(b'lib/**/*.csv', recursive=True)", "lib/a.csv"),
        ("os.listdir('lib')", "lib/a.csv"),
        ("[open(name) for name in os.listdir() if name.endswith('.log')]", "a.log"),
        ("glob.glob('*.log')", "a.log"),
        ("list(Path('lib').iterdir())", "lib/a.csv"),
        ("list(os.walk('lib'))", "lib/a.csv"),
        ("os.path.exists('data/a.csv')", "data/"),
        ("os.mkdir('data'); Path('data/2024/a.csv').is_file()", "data/"),
        ("if os.path.isdir('data'): open('data/a.csv')", "data/"),
        ("if Path('data').exists(): os.listdir('data')", "data/"),
        ("if Path('a.log').exists(): open('a.log')", "a.log"),
        ("if os.path.exists('a.log'): os.remove('a.log')", "a.log"),
    ],
)
def test_a_search_for_an_ignored_path_fails_with_the_remedy(run, code, path):
    last = run(code).stderr.splitlines()[-1]
    assert f"looks for {path}, which was not sent" in last or f"lists the folder of {path}, which was not" in last
    assert f"!/{path} sends it" in last


@pytest.mark.parametrize(
    "code",
    [
        "assert glob.glob('lib/*.py') and list(Path('lib').glob('*.py')) and list(Path('lib').rglob('*.py'))",
        "assert len(list(Path().rglob('*.py'))) == len(glob.glob('**/*.py', recursive=True)) == 2",
        "os.mkdir('data'); assert len(list(Path(__file__).parent.rglob('t*.py'))) == 1",
        "assert os.path.isfile('a.log') and not os.path.isdir('a.log') and not Path('b.log').exists()",
        "assert not os.path.exists('data/a.py') and not os.path.exists(999) and not os.path.exists('a.log/b')",
        "if not os.path.exists('data'): os.mkdir('data')\nPath('data/new').write_text('1'); open('data/new').close()",
        "os.makedirs('data/a.csv/b'); shutil.rmtree('data'); assert not any(map(os.path.exists, ['data', 'data/a']))",
        "Path('a.log').unlink(missing_ok=True); import pickle; pickle.dumps([os.path.exists, Path.exists])",
        "os.mkdir('data')\nfor p in map(Path, ['a.log', 'data/a']): p.touch(); p.unlink(); assert not p.exists()",
        "assert os.listdir('texts') and not glob.glob('texts/*.csv')",
        "os.makedirs('data'); Path('data/new').write_text('1'); assert os.listdir('data') == ['new']",
        "shutil.rmtree('data', ignore_errors=True); os.mkdir('data'); assert not os.listdir('data')",
        "os.mkdir('data'); shutil.copytree('data', 'copy'); assert glob.glob('*/*.txt'); shutil.rmtree('data')",
        "Path('lib/a.csv').write_text('1'); assert glob.glob('lib/*.csv') and open('lib/a.csv').read()",
        "shutil.rmtree('data', ignore_errors=True); shutil.copytree('lib', 'copy'); os.listdir(os.open('texts', 0))",
    ],
)
def test_other_searches_and_the_files_that_a_run_makes_are_left_alone(run, code):
    ended = run(code)
    assert (ended.returncode, ended.stderr) == (0, "")


@pytest.mark.parametrize("listing", ["os.listdir('.')", "Path().iterdir()", "glob.glob('*')", "next(os.walk('.'))[2]"])
def test_code_may_pick_other_files_from_its_own_folder(run, listing):
    ended = run(f"print([str(one) for one in {listing} if str(one).endswith('.py')])")
    assert ended.stdout == "['job.py']\n", ended.stderr
    (note,) = ended.stderr.splitlines()
    assert "lists the folder of data/, which was not sent" in note
