"""Shared by the scripts that measure a peer's durable steps. Repeats and prints as DurableSteps.java does.

Arguments of each script: FOLDER PATTERNS WARM_UP REPEATS SECONDS CHAIN_STEPS FAN_OUT_STEPS CACHED_STEPS [SERVER_PORT]
"""

import os
import select
import signal
import socket
import statistics
import subprocess
import sys
import threading
import time
import traceback

STEP = "durable step, embedded"
FAN_OUT = "durable fan-out, embedded"
FIRST_STEP = "durable first step, embedded"
CACHED_STEPS = "durable cached steps, embedded"

LOOPBACK = "127.0.0.1"
SERVER_START_SECONDS = 180

folder = sys.argv[1]
_patterns = sys.argv[2].lower().split("\n")
_warm_up_seconds, _repeats, _repeat_seconds = float(sys.argv[3]), int(sys.argv[4]), float(sys.argv[5])
chain_steps, fan_out_steps, cached_steps = map(int, sys.argv[6:9])
server_port = sys.argv[9] if len(sys.argv) > 9 else None

_servers = []


def isolate(prefix, **settings):
    """Replaces the user's settings of the peer, which could name a cloud, a collector or a database. Call it before importing the peer."""
    for variable in list(os.environ):
        if variable.startswith((prefix, "OTEL_")) or variable.lower().endswith("_proxy"):
            del os.environ[variable]
    os.environ.update(settings)
    os.chdir(folder)  # peers read configuration files in the current folder


def free_port():
    with socket.socket() as probe:
        probe.bind((LOOPBACK, 0))
        return probe.getsockname()[1]


def start_server(command, port):
    """Returns when the server accepts connections. The server ends with this program."""
    server = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=sys.stderr)
    _servers.append(server)
    end = time.monotonic() + SERVER_START_SECONDS
    while server.poll() is None:
        try:
            socket.create_connection((LOOPBACK, port)).close()
            return
        except ConnectionRefusedError:
            if time.monotonic() > end:
                raise TimeoutError(f"The server did not listen within {SERVER_START_SECONDS} s") from None
            time.sleep(0.1)
    raise RuntimeError(f"{command[0]} ended with exit code {server.returncode} before it listened")


def fan_out_rate(run):
    """Times run(steps), which must return the numbers below steps, and returns the steps per second."""
    start = time.perf_counter()
    results = run(fan_out_steps)
    rate = fan_out_steps / (time.perf_counter() - start)
    assert results == list(range(fan_out_steps)), "The fan-out returned wrong results"
    return rate


def first_step_millis(run):
    """Returns the time until the first step of run(), which must return that step's time.perf_counter()."""
    start = time.perf_counter()
    return (run() - start) * 1e3


def measure(start_peer):
    """Measures the selected benchmarks and exits. start_peer() returns a function for each name, which executes one run and returns its figure."""
    _exit_when_stopped()
    try:
        runs = start_peer()
        # The lightest comes first, because a server may still be busy with the runs of the previous benchmark.
        for name in (FIRST_STEP, STEP, FAN_OUT, CACHED_STEPS):
            if name in runs and any(pattern in name for pattern in _patterns):
                _median_during(_warm_up_seconds, runs[name])
                for _ in range(_repeats):
                    print("sample", name, _median_during(_repeat_seconds, runs[name]), sep="\t", flush=True)
    except BaseException:
        traceback.print_exc()
        _exit(1)
    _exit(0)


def _median_during(seconds, run):
    end = time.perf_counter() + seconds
    values = [run()]
    while time.perf_counter() < end:
        values.append(run())
    return statistics.median(values)


def _exit_when_stopped():
    """Exits after a signal, and when the input ends, which happens when `mobula bench` is killed.

    A thread watches for both, because Prefect replaces signal handlers while a flow runs.
    """
    signals, signal_writer = os.pipe()
    os.set_blocking(signal_writer, False)
    signal.set_wakeup_fd(signal_writer)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: None)

    def watch():
        select.select([sys.stdin, signals], [], [])
        _exit(1)

    threading.Thread(target=watch, daemon=True).start()


def _exit(code):
    """Kills the servers and exits at once. No orderly shutdown is needed, because the peer's data is thrown away."""
    try:
        for server in _servers:
            server.kill()
            server.wait(timeout=10)
    finally:
        os._exit(code)
