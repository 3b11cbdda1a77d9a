"""Saved actors and actors by key."""

import collections
import dataclasses
import os
import re
import threading

import numpy as np
import pytest
from remote_tools import Account, echo, fail, has_ended, note, noted, until

import mobula
from mobula import MobulaError, by_key, exceptions, get, get_runtime_context, put, remote

pytestmark = pytest.mark.usefixtures("shared_init", "time_limit")


@pytest.fixture(scope="module")
def accounts(shared_init):
    yield by_key("accounts").define(Account)
    by_key("accounts").remove()


def cell(text):
    """Runs the text as a notebook does, and returns its variables."""
    variables = {"__name__": "__main__"}
    exec(text, variables)
    return variables


def test_a_saved_actor_counts_each_call_once(tmp_path):
    account = remote(Account, max_restarts=2, max_task_retries=-1).remote("saved")
    with pytest.raises(KeyError):
        get(account.do.remote(lambda self: (self.add(1), fail(KeyError()))))
    before = [account.add.remote(1) for _ in range(20)]  # their answers may still wait for the disk
    crashing = account.do.remote(lambda self: (self.add(10), note(tmp_path / "runs") > 1 or os._exit(1)))
    assert get([*before, crashing, account.add.remote(1)]) == [*range(2, 22), (31, True), 32]
    mobula.kill(account, no_restart=False)
    assert get(account.add.remote(100)) == 132


def test_a_saved_actor_can_be_found_while_it_waits():
    account = remote(Account, name="waits", snapshot_every=0.01).remote("waits")
    find = remote(lambda: hasattr(mobula.get_actor("waits"), "add"))
    assert get(account.do.remote(lambda _: get(find.remote())))


def test_keys_keep_their_order_share_workers_and_are_listed(accounts):
    keys = [f"ü{number:03}" for number in range(60)]
    assert get([accounts.of(key).add.remote(one) for key in keys for one in (put(1), 2)]) == [1, 3] * 60
    pids = get([accounts.of(key).do.remote(lambda _: os.getpid()) for key in keys])
    assert len(set(pids)) <= os.cpu_count() * len(mobula.nodes())
    accounts.delete(keys[0])
    assert get(accounts.of(keys[1]).do.remote(lambda _: mobula.actor.exit_actor())) is None
    assert list(accounts.keys("ü")) == keys[2:]
    assert get(get(echo.remote(accounts.of(keys[0]))).add.remote(0)) == 0


def test_a_key_streams_awaits_and_keeps_a_large_state(accounts):
    async def square(self):
        return await echo.remote(self.add(3) ** 2)

    key = accounts.of("many")
    assert get(key.do.remote(square)) == 9
    assert get(list(key.count.stream())) == [0, 1, 2]
    assert get(key.add.remote(np.ones(200_000))).sum() == 800_000


def test_calls_between_keys_count_once_although_the_worker_dies(accounts, tmp_path):
    def pay(self):
        self.add(-3)
        if noted(tmp_path / "runs"):
            get(accounts.of("called").do.remote(repr))  # another method must not take the place of add
        got = get(accounts.of("called").add.remote(1))
        accounts.of("sent").add.send(2)
        return got if note(tmp_path / "runs") > 1 else os._exit(1)

    assert get(accounts.of("payer").add.remote(10)) == 10
    assert get(accounts.of("payer").do.remote(pay)) == 1
    until(lambda: get(accounts.of("sent").add.remote(0)))
    assert get([accounts.of(key).add.remote(0) for key in ("payer", "called", "sent")]) == [7, 1, 2]


def test_a_send_that_raises_is_undone_and_repeated(accounts, tmp_path):
    def receive(self):
        self.add(5)
        if note(tmp_path / "runs") == 1:
            raise KeyError

    get(accounts.of("patient").do.remote(lambda _: accounts.of("raises").do.send(receive)))
    until(lambda: len(noted(tmp_path / "runs")) == 2)
    assert get(accounts.of("raises").add.remote(0)) == 5


def test_a_send_takes_a_large_value_but_no_ref(accounts):
    key = accounts.of("sent to")
    with pytest.raises(MobulaError, match="cannot hold a ref"):
        key.add.send(put(1))
    key.add.send(np.ones(200_000))
    assert get(key.add.remote(0)).sum() == 200_000


def test_a_timer_outlasts_a_key_that_raises_and_then_cannot_wake(tmp_path):
    class Flaky(Account):
        def restore(self, state):
            if note(tmp_path / "wakes") == 1:
                raise KeyError
            super().restore(state)

        def on_timer(self, name):
            super().on_timer(name)
            if note(tmp_path / "runs") == 1:
                raise KeyError

    flaky = by_key("flaky").define(Flaky)
    get(flaky.of("a").do.remote(lambda _: get_runtime_context().set_timer("5", 0)))
    until(lambda: len(noted(tmp_path / "runs")) == 2)
    assert get(flaky.of("a").add.remote(0)) == 5
    flaky.remove()


def test_a_key_that_waits_for_itself_is_stopped(accounts):
    with pytest.raises(MobulaError, match="KEY_DEADLOCK"):
        get(accounts.of("circle").do.remote(lambda self: get(accounts.of(self.key).add.remote(1))))


def test_a_cancelled_call_and_a_failed_one_are_undone(accounts, tmp_path):
    key, file = accounts.of("undone"), tmp_path / "runs"
    with pytest.raises(KeyError):
        get(key.do.remote(lambda self: (self.add(1), fail(KeyError()))))
    slow = key.do.remote(lambda self: (self.add(10), note(file), get(remote(until).remote((tmp_path / "no").exists))))
    until(file.exists)
    mobula.cancel(slow)
    with pytest.raises(exceptions.TaskCancelledError):
        get(slow)
    assert get(key.add.remote(0)) == 0
    (tmp_path / "no").touch()


def test_a_worker_ends_with_its_last_key_and_timers_wake_keys():
    def plan(_):
        for name in "1", "20":
            get_runtime_context().set_timer(name, 0.01)
        get_runtime_context().cancel_timer("20")
        return os.getpid(), os.environ["COLOUR"]

    sleepy = by_key("sleepy").options(sleep_after=0, runtime_env={"env_vars": {"COLOUR": "red"}})
    pid, colour = get(sleepy.define(Account, balance=put(100)).of("a").do.remote(plan))
    until(lambda: has_ended(pid))
    assert (until(lambda: get(sleepy.of("a").add.remote(0)) - 100), colour) == (1, "red")
    sleepy.remove()
    with pytest.raises(MobulaError, match=r"were removed|are not defined"):
        get(sleepy.of("a").add.remote(0))


SHOP = """
import dataclasses, enum, mobula
Size = enum.Enum("Size", "S M")

@dataclasses.dataclass
class Item:
    size: Size
    def label(self): return "old " + self.size.name

class Cart(mobula.Restorable):
    def __init__(self, key): self.items = []
    def snapshot(self): return self.items
    def restore(self, items): self.items = items
    def has(self, item): return item in self.items
    def add(self):
        self.items.append(Item(Size.M))
        return [item.label() for item in self.items if isinstance(item, Item) and item.size is Size.M]

cart = mobula.by_key("shop").define(Cart).of("ada")
"""


def test_a_state_gets_the_classes_of_a_new_version():
    assert get(cell(SHOP)["cart"].add.remote()) == ["old M"]
    with pytest.raises(MobulaError, match=r"cannot read the saved state.*does not use Item"):
        get(cell(SHOP.replace("Item", "Article"))["cart"].add.remote())
    cart = cell(SHOP.replace("old", "new").replace("size: Size", "size: Size; count: int = 1"))["cart"]
    assert get(cart.add.remote()) == ["new M", "new M"]
    other = cell(SHOP.replace(".define(Cart)", ""))
    assert get(cart.has.remote(item=other["Item"](other["Size"].M)))
    by_key("shop").remove()


def test_a_changed_state_is_migrated_or_fails_only_its_key():
    text = SHOP.replace("shop", "migrated")
    renamed = text.replace("size: Size", "width: Size").replace(".size", ".width")
    migration = """
    @staticmethod
    def migrate_state(stored): return [Item(Size[item["size"]]) for item in stored]
    def add("""
    get(cell(text)["cart"].add.remote())
    unchecked = cell(renamed.replace(".define", ".options(check_states=False).define"))["cart"]
    with pytest.raises(MobulaError, match="size of Item is gone and width is new"):
        get(unchecked.add.remote())
    assert get(cell(renamed.replace("def add(", migration))["cart"].add.remote()) == ["old M", "old M"]
    by_key("migrated").remove()


def test_a_key_that_crashes_its_worker_fails_alone(accounts, tmp_path):
    def wait(self):
        note(tmp_path / "began")
        until((tmp_path / "go").exists)
        return self.add(1)

    healthy = [accounts.of(f"healthy {number}").do.remote(wait) for number in range(8)]
    until(lambda: len(noted(tmp_path / "began")) == 8)
    for _ in range(3):
        with pytest.raises(MobulaError, match="has lost its process"):
            get(accounts.of("crashing").do.remote(lambda self: (self.add(1), os._exit(1))))
    (tmp_path / "go").touch()
    assert get([*healthy, accounts.of("crashing").add.remote(1)]) == [1] * 9
    assert len(noted(tmp_path / "began")) <= 16  # only the first crash has hit others


def test_a_key_that_hangs_gets_a_new_worker(tmp_path):
    timed = by_key("timed").options(call_timeout=5).define(Account)
    with pytest.raises(MobulaError, match="its timeout of 5 s"):
        get(timed.of("a").do.remote(lambda self: (self.add(1), note(tmp_path / "pid"), threading.Event().wait())))
    assert get(timed.of("a").add.remote(0)) == 0
    until(lambda: has_ended(noted(tmp_path / "pid")[0]))
    timed.remove()


def test_a_state_that_cannot_be_saved_is_undone(accounts):
    key = accounts.of("unfit")
    unfit = {
        "lock": lambda: threading.Lock(),
        "refs": lambda: put(1),
        "lambda": lambda: collections.defaultdict(lambda: 0),
        "does not use Stranger": cell("class Stranger: ...")["Stranger"],
    }
    get(key.add.remote(1))
    for words, make in unfit.items():
        with pytest.raises(MobulaError, match=f"snapshot of Account cannot be saved.*{words}"):
            get(key.do.remote(lambda self, make=make: self.restore(make())))
    assert get(key.add.remote(0)) == 1


def test_mistakes_are_named(accounts):
    key = accounts.of("mistakes")
    for kind, words, mistake in [
        (TypeError, "extends mobula.Restorable", lambda: accounts.define(dict)),
        (TypeError, "restore and snapshot", lambda: remote(mobula.Restorable).remote()),
        (TypeError, "must take the key", lambda: accounts.define(Account, 1, 2)),
        (ValueError, "call_timeout", lambda: accounts.options(call_timeout=0)),
        (ValueError, "max_attempts", lambda: accounts.options(max_attempts=0)),
        (ValueError, "num_cpus", lambda: accounts.options(num_cpus=1)),
        (ValueError, "max_concurrency=1", lambda: remote(Account, max_concurrency=2).remote("a")),
        (ValueError, "needs a saved actor", lambda: remote(dict, snapshot_every=1).remote()),
        (TypeError, "must be a str", lambda: accounts.of(7)),
        (ValueError, "surrogates", lambda: accounts.of("\ud800")),
        (ValueError, "empty", lambda: accounts.of("").add.remote(1)),
        (ValueError, "1,024", lambda: accounts.of("x" * 1025).add.send(1)),
        (ValueError, "num_returns", lambda: key.add.options(num_returns=2)),
        (AttributeError, "'ad'", lambda: get(key.ad.remote())),
        (TypeError, r"count\.stream", lambda: get(key.count.remote())),
        (MobulaError, "SystemExit", lambda: get(key.do.remote(lambda _: fail(SystemExit())))),
        (ValueError, "seconds", lambda: get(key.do.remote(lambda _: get_runtime_context().set_timer("1", -1)))),
        (RuntimeError, "Only actors by key", lambda: get_runtime_context().set_timer("1", 1)),
    ]:
        with pytest.raises(kind, match=words):
            mistake()


def test_the_programs_of_the_manual_run(pytestconfig, capsys):
    page = (pytestconfig.rootpath / "docs/keys.md").read_text()
    cell("".join(re.findall(r"```python\n(.*?)```", page, re.DOTALL)))["carts"].remove()
    assert "items: 1" in capsys.readouterr().out


def test_a_state_may_be_a_frozen_dataclass_with_slots():
    @dataclasses.dataclass(frozen=True, slots=True)
    class Point:
        x: int

    class Van(mobula.Restorable):
        def move(self, x):
            self.at = Point(getattr(self, "at", Point(0)).x + x)
            return self.at.x

        def snapshot(self):
            return getattr(self, "at", Point(0))

        def restore(self, at):
            self.at = at

    van = mobula.remote(Van, max_restarts=1, max_task_retries=1).remote()
    get(van.move.remote(3))
    mobula.kill(van, no_restart=False)
    assert get(van.move.remote(4)) == 7
