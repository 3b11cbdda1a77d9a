import functools
import subprocess
import sys
from pathlib import Path

import pytest

import mobula
from mobula._flow.code_hash import code_hash
from mobula._flow.digest import digest
from mobula._names import target_of

MAIN = '''
import math
from lib.tools import helper, other
TABLE = {}
TABLE["a"] = 1
def fit(x):
    """Fits."""
    return helper(x) + TABLE["a"] + math.pi
def unused(): return other(7)
if __name__ == "__main__":
    x = 8
'''
TOOLS = "from . import sizes\ndef helper(x): return x * sizes.N\ndef other(x): return x - 5"


def hash_in(folder, old="", new=""):
    (folder / "lib").mkdir(parents=True)
    for name, text in {"main.py": MAIN, "lib/tools.py": TOOLS, "lib/sizes.py": "N = 3"}.items():
        (folder / name).write_text(text.replace(old, new))
    return code_hash("main:fit", (folder,))


@pytest.mark.parametrize(("old", "new"), [("math.pi", "math.e"), ("= 1", "= 2"), ("x *", "x +"), ("N = 3", "N = 4")])
def test_the_hash_covers_all_that_a_function_uses(tmp_path, old, new):
    assert hash_in(tmp_path / "a") != hash_in(tmp_path / "b", old, new)


@pytest.mark.parametrize(
    ("old", "new"), [("Fits.", "Trains."), ("(7)", "(6)"), ("- 5", "- 6"), ("= 8", "= 9"), (", other", "")]
)
def test_the_hash_ignores_the_rest(tmp_path, old, new):
    assert hash_in(tmp_path / "a") == hash_in(tmp_path / "b", old, new)


def test_a_digest_is_the_same_in_each_process():
    program = "from mobula._flow.digest import digest; print(digest({'k': [set('abcdefgh')]}))"
    variables = {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    digests = {
        subprocess.check_output([sys.executable, "-Bc", program], env=variables | {"PYTHONHASHSEED": seed})
        for seed in "12"
    }
    assert len(digests) == 1


@pytest.mark.parametrize("argument", ["parts.fit", "[parts.Model()]", "functools.partial(parts.fit, 1)"])
def test_a_digest_covers_the_code_of_an_argument(tmp_path, argument):
    program = (
        "import functools, pathlib, parts; from mobula._flow.digest import digest;"
        f" print(digest({argument}, (pathlib.Path.cwd(),)))"
    )
    variables = {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    digests = []
    for body in ("return 1", "return 1  # the same", "return 2"):
        (tmp_path / "parts.py").write_text(f"def fit(x): {body}\nclass Model:\n def use(self): return fit(0)")
        digests.append(subprocess.check_output([sys.executable, "-Bc", program], env=variables, cwd=tmp_path))
    assert digests[0] == digests[1] != digests[2]


def test_a_digest_counts_values_and_not_identities():
    row, circle = [1], []
    circle.append(circle)
    assert digest([row, row]) == digest([[1], [1]])
    assert len({digest(value) for value in (1, 1.0, "1", [1], (1,), {1}, {2}, circle)}) == 8


def test_code_without_an_importable_name_is_refused_with_the_remedy():
    def nested(w):
        pass

    for code in (lambda w: 1, nested):
        for use in (target_of, mobula.workflow):
            with pytest.raises(TypeError, match="at the top level of a module"):
                use(code)
    for code in (functools.partial(hash_in, 1), Path().exists):
        with pytest.raises(TypeError, match="Give the function itself"):
            target_of(code)
