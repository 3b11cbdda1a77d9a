"""The parts that the Python programs of the table benchmarks share. Import this module first: it turns telemetry off."""

import os
import sys
import time
from collections.abc import Callable, Mapping
from pathlib import Path

os.environ.update(DO_NOT_TRACK="1", DAFT_ANALYTICS_ENABLED="0", ORT_DISABLE_TELEMETRY="1", AWS_EC2_METADATA_DISABLED="true")
os.environ.update(DAFT_PROGRESS_BAR="0", RAY_DATA_DISABLE_PROGRESS_BARS="1", RAY_DATA_USAGE_DISABLED="1")
os.environ.update(PYTHONPATH=str(Path(__file__).parent), PYTHONDONTWRITEBYTECODE="1")  # for the workers of Daft and Ray

import numpy as np
from numpy.typing import NDArray

CPUS = os.cpu_count() or 1
FUNCTION_BATCH = 65_536
MODEL_BATCH = 1_024

Job = Callable[[str, str], object]
"""Reads the Parquet files of one folder, and writes another folder."""


def score(amount: NDArray[np.int32], price: NDArray[np.float64]) -> NDArray[np.float64]:
    return 1 / (1 + np.exp(0.3 * amount - 0.05 * price))


class Network:
    """The model in ONNX Runtime, on one thread."""

    def __init__(self, file: str) -> None:
        import onnxruntime

        onnxruntime.disable_telemetry_events()
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"])

    def score(self, amount: NDArray[np.int32], price: NDArray[np.float64]) -> NDArray[np.float32]:
        features = np.stack([amount, price], axis=1).astype(np.float32)
        return np.asarray(self.session.run(None, {"features": features})[0]).ravel()


def files(folder: str) -> str:
    return f"{folder}/*.parquet"


def model_beside(folder: str) -> str:
    return str(Path(folder).with_name("model.onnx"))


def serve(jobs: Mapping[str, Job]) -> None:
    """Runs the job of each input line, and prints its seconds. A line has the job, the input and the output, separated by tabs."""
    print("seconds", 0, sep="\t", flush=True)
    for line in sys.stdin:
        job, source, target = line.rstrip("\n").split("\t")
        start = time.perf_counter()
        jobs[job](source, target)
        print("seconds", time.perf_counter() - start, sep="\t", flush=True)
