"""The texts and the modules of a step."""

from pathlib import Path

import pytest

from mobula._worker import mentions


def found(folder: Path, source: str) -> mentions.Mentions:
    (folder / "pkg").mkdir()
    files = {
        "etl.py": source,
        "pkg/__init__.py": "",
        "pkg/inner.py": "from .paths import DATA\ndef twice(): return DATA\ndef plain(): return 1",
        "pkg/paths.py": "DATA = '/data'",
        "pkg/tool.py": "import paths\nif __name__ == '__main__': print(paths.DATA)",
        "broken.py": "print 'old'",
    }
    for name, text in files.items():
        (folder / name).write_text(text)
    return mentions.of("etl:load", (folder,))


@pytest.mark.parametrize(
    "source",
    [
        "def load(): return helper()\ndef helper(): return '/data'",
        "unused = configure('/data')\ndef load(): return 1",
        "@register\ndef other(): return '/data'\ndef load(): return run_all()",
        "class Other(Base):\n  x = '/data'\ndef load(): return Base.all",
        "def other(): return '/data'\ndef load(): return globals()['oth' + 'er']()",
        "from pkg.inner import twice as f\ndef load(): return f()",
        "def load():\n  import broken, pkg.inner as p\n  return p.twice()",
        "def load(): return os.system('python pkg/tool.py')",
        "def load(): return run([os.path.join('pkg', 'tool.py')])",
        "import subprocess\ndef load(): return subprocess.run(['python', '-m', 'pkg.tool'])",
    ],
)
def test_a_text_counts_that_the_step_may_use(tmp_path: Path, source: str) -> None:
    code = found(tmp_path, source)
    assert "/data" in code.texts
    assert ("pkg/paths.py" in code.modules) == ("pkg" in source)


@pytest.mark.parametrize(
    "source",
    [
        "def load():\n  '/data'\ndef other(): return '/data'",
        "def load(): return 1\n@mobula.workflow\ndef flow(w): return w.task('a', load, '/data')",
        "def load(): return 1\nOTHER = Path('/data')",
        "from pkg.inner import twice, plain\ndef load(): return plain()",
    ],
)
def test_the_texts_of_other_steps_do_not(tmp_path: Path, source: str) -> None:
    assert "/data" not in found(tmp_path, source).texts


def test_a_formatted_text_stays_whole(tmp_path: Path) -> None:
    assert found(tmp_path, "def load(day): return f'/data/part-{day}.csv'").texts == {"/data/part-{}.csv"}
