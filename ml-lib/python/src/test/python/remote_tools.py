"""For the tests of remote functions. Workers import this module too, so it does not import pytest."""

import os
import threading
import time
from pathlib import Path

import mobula

CLUSTER = os.environ.get("TESTS_CLUSTER_DIR")
"""The folder of a cluster on this machine, which `RemoteProcessIT` passes. Without it, the node is embedded."""

LIMIT_SECONDS = 120


def until(condition):
    """Waits for something that another process does."""
    end = time.monotonic() + LIMIT_SECONDS
    while not (found := condition()):
        assert time.monotonic() < end
        time.sleep(0.01)
    return found


def has_ended(pid):
    try:
        os.kill(pid, 0)
        return Path("/proc").exists() and ") Z " in Path(f"/proc/{pid}/stat").read_text()
    except (ProcessLookupError, FileNotFoundError):
        return True


def note(file):
    """Adds this process to the file. Returns the number of notes."""
    with file.open("a") as stream:
        print(os.getpid(), file=stream)
    return len(noted(file))


def noted(file):
    return [int(pid) for pid in file.read_text().split()] if file.exists() else []


def hang(file):
    note(file)
    while True:
        threading.Event().wait(0.1)


def fail(error):
    raise error


@mobula.remote
def call(function, /, *args, **kwargs):
    return function(*args, **kwargs)


@mobula.remote
def echo(value):
    return value


@mobula.remote
class Keeper:
    def __init__(self, *items):
        self.items = list(items)

    def add(self, *items):
        self.items += items
        return self.items

    def call(self, function, *args):
        return function(*args)

    def each(self):
        yield from self.items


class Account(mobula.Restorable):
    def __init__(self, key, balance=0):
        self.key, self.balance = key, balance

    def add(self, amount):
        self.balance += amount
        return self.balance

    def do(self, function):
        return function(self)

    def count(self):
        yield from range(self.balance)

    def on_timer(self, name):
        self.add(int(name))

    def snapshot(self):
        return self.balance

    def restore(self, state):
        self.balance = state
