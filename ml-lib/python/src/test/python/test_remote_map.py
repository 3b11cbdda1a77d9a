import dataclasses
import functools
import itertools
import os
import queue
import random
import sqlite3
import threading

import numpy as np
import pytest
from remote_tools import Keeper, call, echo, fail, hang, note, noted, until

import mobula
from mobula._remote.batches import MAX_GROWTH, TARGET_SECONDS, Answer, BatchSize
from mobula.exceptions import RayTaskError

pytestmark = pytest.mark.usefixtures("shared_init", "time_limit")


def test_results_keep_the_order_of_their_items():
    assert mobula.map(range(50_000), lambda n: n * n) == [n * n for n in range(50_000)]
    assert mobula.map([], abs) == list(mobula.map_lazily([], abs)) == []


def test_small_items_share_tasks():
    assert len(set(mobula.map(range(300), lambda _: mobula.get_runtime_context().get_task_id()))) < 300


def test_items_and_results_may_be_any_values():
    @dataclasses.dataclass
    class Point:
        x: int

    items = [None, (b"", []), Point(1), {"a": [Point(2)]}, "text", 10**30, Point]
    assert mobula.map(items, echo) == items
    refs = mobula.map([mobula.put(1), mobula.put(2)], lambda ref: mobula.put(-mobula.get(ref)))
    assert mobula.get(refs) == [-1, -2]


def test_a_source_and_a_function_may_reuse_one_object():
    def rows():
        row = np.zeros(1)
        for row[0] in range(300):
            yield row

    own_row = functools.cache(lambda: np.zeros(1))
    doubled = mobula.map(rows(), lambda row: np.multiply(row, 2, out=own_row()))
    assert [row[0] for row in doubled] == list(range(0, 600, 2))


def test_an_input_that_can_rewind_is_read_once():
    class Countdown:
        def __iter__(self):
            self.numbers = iter((3, 2, 1))
            return self

        def __next__(self):
            return next(self.numbers)

    assert mobula.map(Countdown(), abs) == [3, 2, 1]


def test_an_item_that_is_a_closure_keeps_the_values_of_its_turn():
    def closures():
        def read():
            return number

        number = 0
        while number < 100:
            yield read
            number += 1

    assert mobula.map(closures(), lambda read: read()) == list(range(100))


def test_map_reads_on_the_thread_of_its_caller():
    database = sqlite3.connect(":memory:")
    assert mobula.map(database.execute("values (1, 2), (3, 4)"), sum) == [3, 7]
    database.close()


def test_a_blocked_source_holds_back_no_result():
    source = queue.SimpleQueue()
    results = mobula.map_lazily(iter(source.get, None), abs)
    for count in (1, 500, 3):
        for number in range(count):
            source.put(-number)
        assert list(itertools.islice(results, count)) == list(range(count))
    source.put(None)
    assert list(results) == []


def test_dropping_an_endless_map_cancels_its_tasks(tmp_path):
    def work(number):
        try:
            return number and hang(tmp_path / "begun")
        except KeyboardInterrupt:
            note(tmp_path / "stopped")
            raise

    results = mobula.map_lazily(itertools.count(), work, num_cpus=0.5)
    assert next(results) == 0
    until(lambda: noted(tmp_path / "begun"))
    del results
    until(lambda: noted(tmp_path / "stopped"))
    until(lambda: all(thread.name != "mobula-map-input" for thread in threading.enumerate()))


def test_a_batch_with_large_results_leaves_its_rest_to_others():
    sizes = [0] * 200 + [3 << 20] * 6 + [1] * 200
    assert [len(result) for result in mobula.map_lazily(sizes, bytes)] == sizes


def test_the_first_item_that_fails_is_named_after_the_earlier_results():
    results = mobula.map_lazily(["1"] * 700 + ["seven", "eight"], int)
    assert sum(itertools.islice(results, 700)) == 700
    with pytest.raises(ValueError, match=r"Item 700 \('seven'\) of map of int failed") as raised:
        next(results)
    assert (raised.value.item_index, type(raised.value.cause)) == (700, ValueError)
    with pytest.raises(RayTaskError, match="StopIteration"):
        mobula.map([StopIteration()], fail)


@pytest.mark.parametrize("run", [mobula.map, mobula.map_lazily])
def test_failures_of_the_source_are_raised(run):
    with pytest.raises(ZeroDivisionError):
        list(run((1 / n for n in (2, 1, 0)), abs))
    with pytest.raises(TypeError, match="Item 1 of a map: A lock cannot travel"):
        list(run([1, threading.Lock()], str))


def test_each_item_has_its_own_retries(tmp_path):
    def flaky(item):
        number = item.pop()
        return fail(OSError()) if note(tmp_path / str(number)) == 1 and number % 10 == 0 else number

    assert mobula.map(([n] for n in range(60)), flaky, retry_exceptions=[OSError], max_retries=1) == list(range(60))
    assert [len(noted(tmp_path / str(n))) for n in range(60)] == [1 if n % 10 else 2 for n in range(60)]


def test_a_map_survives_a_dead_worker(tmp_path):
    results = mobula.map(range(500), lambda n: os._exit(1) if n == 300 and note(tmp_path / "runs") == 1 else n)
    assert results == list(range(500))


def test_a_function_that_changes_its_variables_is_stopped():
    seen, generator = [], np.random.default_rng(1)
    for name, function in {"self": seen.append, "generator": lambda _: generator.random()}.items():
        with pytest.raises(mobula.MobulaError, match=f"has changed its variable '{name}'") as raised:
            mobula.map(range(9), function)
        assert raised.value.code == "CAPTURE_CHANGED"


def test_a_function_may_read_the_attributes_of_its_classes_but_not_change_them():
    class Ticket:
        issued = 0
        prices = np.array([2, 3])

        @property
        def price(self):
            return Ticket.prices[0]

    def issue(_):
        Ticket.issued += 1
        return Ticket.issued

    assert mobula.map((Ticket() for _ in range(200)), lambda one: one.price + Ticket.prices[1]) == [5] * 200
    with pytest.raises(mobula.MobulaError, match=r"has changed its variable 'Ticket\.issued'"):
        mobula.map(range(9), issue)


def test_the_function_keeps_the_values_of_the_call(recwarn):
    table = np.ones(1 << 19)
    results = mobula.map_lazily(range(100), lambda n: table[n])
    table[:] = 0
    assert sum(results) == 100
    assert not [warning for warning in recwarn if "pickles" in str(warning.message)]


def test_maps_tasks_and_actors_nest():
    keeper = Keeper.remote()
    assert mobula.get(call.remote(lambda: sum(mobula.map_lazily(mobula.map_lazily(range(-9, 0), abs), float)))) == 45
    assert mobula.map([-1, -2], lambda n: mobula.get(keeper.call.remote(abs, echo.remote(n)))) == [1, 2]


def test_options_apply_or_are_refused():
    assert mobula.map(["KIND"], os.getenv, runtime_env={"env_vars": {"KIND": "ray"}}) == ["ray"]
    with pytest.raises(ValueError, match="max_calls for maps"):
        mobula.map_lazily([1], echo.options(max_calls=1))
    with pytest.raises(TypeError, match="the items first"):
        mobula.map(abs, [1])
    with pytest.raises(TypeError, match="yield or async"):
        mobula.map([1], lambda n: (yield n))


def test_the_size_of_batches_settles_at_the_nearer_limit():
    for seed in range(200):
        draw = random.Random(seed)
        seconds, each, size = 10 ** draw.uniform(-7, 1), int(10 ** draw.uniform(2, 7)), BatchSize()
        for _ in range(6):
            count = size.items
            size = size.after(Answer([None] * count, count * each, count * seconds, 0), 1 << 20)
            assert size.items <= MAX_GROWTH * count, seed
        assert size.items == pytest.approx(max(1, min(TARGET_SECONDS / seconds, (1 << 20) / each)), abs=1), seed
