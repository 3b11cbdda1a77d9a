"""Without consent, only the changed globals that hold no text travel."""

import argparse
import dataclasses
import importlib
import json
import sys
from pathlib import Path

import pytest

from mobula._remote import received_settings
from mobula._remote.stored_changes import StoredChange
from mobula._settings import stand_ins
from mobula._settings.changes import Place
from mobula._settings.privacy import hides_nothing


@dataclasses.dataclass
class Options:
    value: object


def cycle():
    own = []
    own.append(own)
    return own


@pytest.mark.parametrize(
    "value",
    [2, 0.5, None, [1, (True,)], {"rows": 1}, {"my-model": cycle}, Options(3), argparse.Namespace(rate=1), json],
)
def test_a_value_without_a_text_needs_no_consent(value):
    assert hides_nothing(value)


@pytest.mark.parametrize(
    "value",
    [
        *["a", b"a", Path("a"), ["a"], {"token": "a"}, Options("a"), argparse.Namespace(token="a"), ValueError("a")],
        *[{"".join(["hunter", "2"]): True}, lambda: "a", "a".upper, cycle(), list(range(5000))],
    ],
    ids=lambda value: type(value).__name__,
)
def test_any_other_value_stays_behind(value):
    assert not hides_nothing(value)


@pytest.mark.usefixtures("java")
def test_a_worker_that_repeats_an_import_does_not_lack_its_changes(project):
    project({"names.py": "ALL = []", "plugin.py": "import names\nnames.ALL.append('plugin')"})
    withheld = StoredChange(Place("names", ("ALL",)), 2, False, "", None, [], "it needs consent", "plugin")
    received_settings.use(received_settings.NONE._replace(changes=[withheld], epochs={"names": 1, "plugin": 1}))
    with pytest.raises(RuntimeError, match=r"names\.ALL.* needs consent"):
        len(importlib.import_module("names").ALL)
    importlib.import_module("plugin")
    assert sys.modules["names"].ALL == ["plugin"]


@pytest.mark.parametrize("use", [str, repr, int, open, lambda one: isinstance(one, str), lambda one: one in ["a"]])
def test_the_use_of_a_withheld_value_names_the_remedy(use):
    with pytest.raises(RuntimeError, match="Agree"):
        use(*stand_ins.for_arguments(1, "Agree"))
