import functools
import importlib.machinery
import pickle
import subprocess
import sys
import types
from pathlib import Path

import pytest

import mobula
from mobula._names import folder_of, has_name, target_of
from mobula._snapshot.code_hash import code_hash
from mobula._snapshot.digest import digest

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
    program = "from mobula._snapshot.digest import digest; print(digest({'k': [set('abcdefgh')]}))"
    variables = {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    digests = {
        subprocess.check_output([sys.executable, "-Bc", program], env=variables | {"PYTHONHASHSEED": seed})
        for seed in "12"
    }
    assert len(digests) == 1


@pytest.mark.parametrize("argument", ["parts.fit", "[parts.Model()]", "functools.partial(parts.fit, 1)"])
def test_a_digest_covers_the_code_of_an_argument(tmp_path, argument):
    program = (
        "import functools, pathlib, parts; from mobula._snapshot.digest import digest;"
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


def test_only_code_that_a_module_has_under_its_own_name_has_a_name():
    def nested(w):
        pass

    assert all(map(has_name, (hash_in, Path.cwd, sum)))
    assert not any(map(has_name, (lambda: 1, nested, functools.partial(hash_in, 1), Path().exists, str.upper)))


def test_hashes_and_digests_are_those_of_the_released_version(tmp_path):
    """Otherwise the finished steps of stored runs would count as changed. The values come from release f9ca2fbd."""
    (tmp_path / "model.py").write_text("RATE = 2\ndef fit(x):\n    return x * RATE\n")
    assert code_hash("model:fit", (tmp_path,)) == "616590d428894359a94318db0deafec1"
    assert code_hash("builtins:sum", ()) == "70ba09979f5a2066106a17152b5b423d"
    assert digest(((1, "a", 2.5, None), {"k": [True, b"x"]})) == "9c96b28c3c5865bb55d105eec783dcb4"
    assert digest({"b", "a"}) == "46261dc669d33c7bab432b2c22cfbeca"
    assert digest(pickle.PickleBuffer(b"abc")) == "f10efbf4116415d5ebcdfe81350d82b4"


@pytest.mark.parametrize(
    "main",
    [
        "from lib.sizes import *\ndef fit(): return N",
        "import lib.sizes as sizes\ndef fit(): return sizes.N",
        "def fit():\n from lib import sizes\n return sizes.N",
        "from lib.deep.up import fit",
        "try: from lib.sizes import N\nexcept ImportError: N = 0\ndef fit(): return N",
        "from lib.sizes import N\nALL = []\nALL.append(N)\ndef fit(): return ALL",
        "if __name__ == '__main__': N = 0\nelse: from lib.sizes import N\ndef fit(): return N",
    ],
)
def test_the_hash_follows_a_constant_through_each_form_of_import(project, main):
    def hash_with(size):
        files = {"main.py": main, "lib/sizes.py": f"N = {size}", "lib/deep/up.py": "from ..sizes import N as fit"}
        return code_hash("main:fit", (project({f"{size}/{name}": text for name, text in files.items()}) / size,))

    assert hash_with("3") == hash_with("0x3") != hash_with("4")


@pytest.mark.parametrize(
    ("files", "module", "folder"),
    [
        (["fit.py"], "fit", "."),
        (["lib/__init__.py"], "lib", "."),
        (["lib/deep/fit.py", "lib/deep/__init__.py", "lib/__init__.py"], "lib.deep.fit", "."),
        (["src/fit.py", "pyproject.toml"], "fit", "."),
        (["src/fit.py"], "fit", "src"),
    ],
)
def test_code_travels_with_the_folder_from_which_it_can_be_imported(project, monkeypatch, files, module, folder):
    root = project(dict.fromkeys(files, "") | {files[0]: "class Model:\n @classmethod\n def load(cls): pass"})
    monkeypatch.syspath_prepend(root / "src")
    code = importlib.import_module(module).Model.load
    assert (target_of(code), folder_of(code)) == (f"{module}:Model.load", root / folder)


def defined_in_main(monkeypatch, file, imported_as=None):
    main = types.ModuleType("__main__")
    main.__spec__ = imported_as and importlib.machinery.ModuleSpec(imported_as, None)
    if file:
        main.__file__ = file
    exec("def fit(): pass", vars(main))
    monkeypatch.setitem(sys.modules, "__main__", main)
    return main


@pytest.mark.parametrize(("imported_as", "target"), [(None, "flows:fit"), ("shop.flows", "shop.flows:fit")])
def test_code_of_the_main_program_has_the_name_under_which_a_worker_imports_it(monkeypatch, imported_as, target):
    code = defined_in_main(monkeypatch, "/code/shop/flows.py", imported_as).fit
    assert (target_of(code), folder_of(code)) == (target, Path("/code" if imported_as else "/code/shop"))


@pytest.mark.parametrize("file", [None, "<stdin>", "my-flows.py", "random.py", "mobula.py", "app/__main__.py"])
def test_a_main_program_that_no_worker_can_import_keeps_its_name(monkeypatch, file):
    assert target_of(defined_in_main(monkeypatch, file).fit) == "__main__:fit"


def test_code_whose_name_leads_elsewhere_has_no_target(monkeypatch):
    main = defined_in_main(monkeypatch, "flows.py")
    earlier, main.fit = main.fit, print
    with pytest.raises(TypeError, match="at the top level of a module"):
        target_of(earlier)
