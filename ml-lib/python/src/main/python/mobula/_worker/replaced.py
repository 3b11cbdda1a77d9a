"""Calls a function of a test in place of a step's own. `mobula.testing` answers."""

import functools
import pickle
from multiprocessing.connection import Client

import cloudpickle

from mobula._worker import hook


def install(socket: str, step: str) -> None:
    hook.installed = lambda _: functools.partial(call, socket, step)


def call(socket: str, step: str, /, *args: object, **kwargs: object) -> object:
    request = (step, cloudpickle.dumps((args, kwargs)))
    with Client(socket, "AF_UNIX") as test:
        test.send(request)
        has_raised, outcome = test.recv()
    if has_raised:
        raise pickle.loads(outcome)
    return pickle.loads(outcome)
