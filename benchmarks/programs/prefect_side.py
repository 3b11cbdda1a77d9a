"""The Prefect side of `mobula bench --peer prefect`: a server with SQLite, and one process for the flows. See durable_peer.py for the arguments."""

import os
import statistics
import sys
import time

import certifi

import durable_peer as peer


def single_certificate():
    """Returns a file with one certificate. Each mapped task opens a client, which would load all of them even for plain HTTP."""
    first, end, _ = certifi.contents().partition("-----END CERTIFICATE-----\n")
    path = os.path.join(peer.folder, "certificate.pem")
    with open(path, "w") as file:
        file.write(first + end)
    return path


PORT = peer.free_port()
peer.isolate(
    "PREFECT_",
    PREFECT_HOME=os.path.join(peer.folder, "prefect"),
    PREFECT_API_URL=f"http://{peer.LOOPBACK}:{PORT}/api",
    PREFECT_API_SSL_CERT_FILE=single_certificate(),
    PREFECT_LOGGING_LEVEL="WARNING",
    PREFECT_RESULTS_PERSIST_BY_DEFAULT="true",  # otherwise a retried flow repeats its finished tasks
    DO_NOT_TRACK="1",
    PREFECT_SERVER_ANALYTICS_ENABLED="false",
    PREFECT_SERVER_UI_ENABLED="false",
    PREFECT_CLOUD_ENABLE_ORCHESTRATION_TELEMETRY="false",
    PREFECT_TELEMETRY_ENABLE_RESOURCE_METRICS="false",
)

from prefect import flow, task


@task
def empty(number):
    """Takes a number because Prefect would answer a second call with the same arguments from its cache."""


@task
def echo(item):
    return item


@task
def clock():
    return time.perf_counter()


@flow
def chain(steps):
    millis = []
    for number in range(steps):
        start = time.perf_counter()
        empty(number)
        millis.append((time.perf_counter() - start) * 1e3)
    return statistics.median(millis)


@flow
def fan_out(steps):
    return echo.map(range(steps)).result()


@flow
def first():
    return clock()


def start():
    command = [sys.executable, "-m", "prefect", "server", "start", "--host", peer.LOOPBACK, "--port", str(PORT)]
    peer.start_server(command, PORT)
    return {
        peer.STEP: lambda: chain(peer.chain_steps),
        peer.FAN_OUT: lambda: peer.fan_out_rate(fan_out),
        peer.FIRST_STEP: lambda: peer.first_step_millis(first),
    }


if __name__ == "__main__":
    peer.measure(start)
