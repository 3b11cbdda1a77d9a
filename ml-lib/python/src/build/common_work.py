"""Does what most Python programs do, while the JVM of `init()` records its AOT cache."""

import contextlib

import mobula

CALLS = 2_000


@mobula.remote
def echo(value):
    return value


@mobula.remote
def fail():
    print("printed by a task")
    raise ValueError(mobula.get(echo.remote("nested")))


@mobula.remote
class Echo:
    def echo(self, value):
        return value


with mobula.init("local", num_cpus=2, log_to_driver=False):
    actor = Echo.remote()
    for function in (echo, actor.echo):
        mobula.get([function.remote(number) for number in range(CALLS)])
        for number in range(CALLS):
            mobula.get(function.remote(number))
        mobula.get(function.remote(mobula.put(bytes(1 << 20))))
        mobula.wait([function.remote(function.remote(None))])
    with contextlib.suppress(ValueError):
        mobula.get(fail.remote())
