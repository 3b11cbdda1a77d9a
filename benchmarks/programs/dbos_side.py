"""The DBOS side of `mobula bench --peer dbos`: one process with SQLite. See durable_peer.py for the arguments."""

import asyncio
import contextlib
import os
import sqlite3
import statistics
import time

import durable_peer as peer

peer.isolate("DBOS")

from dbos import DBOS


@DBOS.step()
def empty():
    pass


@DBOS.step()
async def echo(item):
    return item


@DBOS.step()
def clock():
    return time.perf_counter()


@DBOS.workflow()
def chain(steps):
    millis = []
    for _ in range(steps):
        start = time.perf_counter()
        empty()
        millis.append((time.perf_counter() - start) * 1e3)
    return statistics.median(millis)


@DBOS.workflow()
async def fan_out(steps):
    return await asyncio.gather(*(echo(item) for item in range(steps)))


@DBOS.workflow()
def first():
    return clock()


def start():
    database = os.path.join(peer.folder, "dbos.sqlite")
    with contextlib.closing(sqlite3.connect(database)) as connection:
        connection.execute("PRAGMA journal_mode=WAL")  # one forced write for each commit, instead of several
    DBOS(config={"name": "bench", "system_database_url": "sqlite:///" + database, "enable_otlp": False})
    DBOS.launch()
    loop = asyncio.new_event_loop()
    return {
        peer.STEP: lambda: chain(peer.chain_steps),
        peer.FAN_OUT: lambda: peer.fan_out_rate(lambda steps: loop.run_until_complete(fan_out(steps))),
        peer.FIRST_STEP: lambda: peer.first_step_millis(lambda: DBOS.start_workflow(first).get_result()),
    }


if __name__ == "__main__":
    peer.measure(start)
