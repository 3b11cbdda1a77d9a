"""Calls between a Java program and a Python program. `Neighbour.java` is the other side."""

import asyncio
import os
import subprocess
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest
from remote_tools import CLUSTER, Account, Keeper, echo

import mobula
from mobula import MobulaError, get, get_actor, put, remote
from mobula._launcher import launcher

pytestmark = [pytest.mark.skipif(not CLUSTER, reason="needs a cluster"), pytest.mark.usefixtures("time_limit")]


@pytest.fixture(scope="module")
def java(shared_init):
    command = [*launcher(), "run", Path(__file__).with_name("Neighbour.java")]
    variables = {name: value for name, value in os.environ.items() if not name.startswith("MOBULA_")}
    with subprocess.Popen(
        command, env=variables | {"MOBULA_DIR": CLUSTER}, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as program:
        assert program.stdout.readline() == b"ready\n"
        yield get_actor("neighbour", "default")


def test_python_calls_java(java):
    order = {"item": "tea", "price": Decimal("1.10")}
    assert get(echo.remote(java.first.remote([order]))) == order
    assert np.array_equal(get(java.later.remote(np.arange(500_000.0))), np.arange(500_000.0))
    values = [None, b"", "ü", 2**70, Fraction(1, 3), {1: 2}]
    assert get(get(echo.remote(java)).same.remote(values)) == values


def test_mistakes_in_python_are_named(java):
    for kind, words, mistake in [
        (ValueError, "Java programs use the namespace 'default'", lambda: get_actor("neighbour")),
        (MobulaError, "no method 'last'. It has: .*first", lambda: get(java.last.remote())),
        (MobulaError, r"Argument 1 of first\(List\).*price", lambda: get(java.first.remote([{"item": "tea"}]))),
        (MobulaError, "neighbour.first failed.*NoSuchElement", lambda: get(java.first.remote([]))),
        (TypeError, "by position", lambda: java.same.remote(value=1)),
        (TypeError, "cannot take a ref", lambda: java.same.remote(put(1))),
        (TypeError, "Argument 1 of same", lambda: java.same.remote([put(1)])),
        (ValueError, "num_returns", lambda: java.same.options(num_returns=2)),
        (ValueError, "no_restart", lambda: mobula.kill(java, no_restart=False)),
        (ValueError, "Java has defined them", lambda: mobula.by_key("neighbours").of("a").same.remote(1)),
    ]:
        with pytest.raises(kind, match=words):
            mistake()


def test_java_calls_python(java):
    keeper = Keeper.options(name="keeper", namespace="default").remote((1, 2))
    assert get(java.ask.remote("keeper", "", "add", ["x"])) == get(keeper.add.remote()) == [(1, 2), "x"]
    for method, words in {"call": "TypeError.*PYTHON_FAILED", "no": "add, call, each", "each": "generator"}.items():
        with pytest.raises(MobulaError, match=f"(?s){words}"):
            get(java.ask.remote("keeper", "", method, []))


def test_the_calls_of_java_can_overlap(java):
    @remote(name="meeting", namespace="default")
    class Meeting:
        def __init__(self):
            self.events = asyncio.Event(), asyncio.Event()

        async def meet(self, side):
            self.events[side].set()
            return await self.events[1 - side].wait()

    _meeting = Meeting.remote()
    assert get([java.ask.remote("meeting", "concurrent", "meet", [side]) for side in (0, 1)]) == [True, True]


def test_the_calls_of_java_are_saved(java):
    account = remote(Account, name="saved", namespace="default", max_restarts=1, max_task_retries=1).remote("saved")
    assert get(java.ask.remote("saved", "", "add", [5])) == 5
    mobula.kill(account, no_restart=False)
    assert get(account.add.remote(1)) == 6
    purses = mobula.by_key("purses").define(Account)
    assert [get(java.pay.remote("ada", 2)), get(purses.of("ada").add.remote(1))] == [2, 3]
    purses.remove()
