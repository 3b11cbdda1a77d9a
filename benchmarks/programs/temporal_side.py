"""The Temporal side of `mobula bench --peer temporal`: one process for client and worker. See durable_peer.py for the arguments."""

import asyncio
import statistics
import uuid
from datetime import timedelta

import durable_peer as peer

peer.isolate("TEMPORAL_")

from temporalio.client import Client
from temporalio.runtime import Runtime, TelemetryConfig
from temporalio.worker import Worker

from temporal_workflows import Chain, FanOut, First, clock, echo, empty

QUEUE = "bench"

# Without a limit, the client would wait for ever for a workflow that keeps failing.
RUN_LIMIT = timedelta(minutes=5)


async def start_worker(address):
    runtime = Runtime(telemetry=TelemetryConfig(), worker_heartbeat_interval=None)
    client = await Client.connect(address, runtime=runtime)
    worker = Worker(client, task_queue=QUEUE, workflows=[Chain, FanOut, First], activities=[empty, echo, clock])
    return client, asyncio.create_task(worker.run())


def start():
    loop = asyncio.new_event_loop()
    client, worker = loop.run_until_complete(start_worker(f"{peer.LOOPBACK}:{peer.server_port}"))

    def run(workflow, *arguments):
        result = loop.create_task(
            client.execute_workflow(
                workflow.run,
                args=arguments,
                id=str(uuid.uuid4()),
                task_queue=QUEUE,
                execution_timeout=RUN_LIMIT,
                request_eager_start=True,
            )
        )
        # The worker ends only by an error, which result() then raises.
        done, _ = loop.run_until_complete(asyncio.wait([result, worker], return_when=asyncio.FIRST_COMPLETED))
        return done.pop().result()

    return {
        peer.STEP: lambda: statistics.median(run(Chain, peer.chain_steps)),
        peer.FAN_OUT: lambda: peer.fan_out_rate(lambda steps: run(FanOut, steps)),
        peer.FIRST_STEP: lambda: peer.first_step_millis(lambda: run(First)),
    }


if __name__ == "__main__":
    peer.measure(start)
