"""Ray Data's side of the table benchmarks, on a node that this program starts."""

import shutil
import tempfile

import ray_settings  # noqa: F401
import table_jobs

# isort: split
import pyarrow
import ray
from ray.data.aggregate import Sum
from ray.data.expressions import col


class Model:
    def __init__(self, file: str) -> None:
        self.network = table_jobs.Network(file)

    def __call__(self, batch: pyarrow.Table) -> pyarrow.Table:
        return pyarrow.table({"id": batch["id"], "score": self.network.score(batch["amount"].to_numpy(), batch["price"].to_numpy())})


def scored(batch: pyarrow.Table) -> pyarrow.Table:
    amount, price = batch["amount"].to_numpy(), batch["price"].to_numpy()
    return pyarrow.table({"shop": batch["shop"], "revenue": amount * price, "score": table_jobs.score(amount, price)})


def read(source: str, key: str) -> ray.data.Dataset:
    return ray.data.read_parquet(source).select_columns([key, "amount", "price"])


def write_groups(rows: ray.data.Dataset, target: str) -> None:
    sums = Sum("revenue", alias_name="revenue"), Sum("score", alias_name="score")
    rows.groupby("shop", num_partitions=table_jobs.CPUS).aggregate(*sums).write_parquet(target)


def sql(source: str, target: str) -> None:
    amount, price = col("amount"), col("price")
    rows = read(source, "shop").with_column("revenue", amount * price)
    write_groups(rows.with_column("score", 1 / (1 + (0.3 * amount - 0.05 * price).exp())), target)


def function(source: str, target: str) -> None:
    write_groups(read(source, "shop").map_batches(scored, batch_size=table_jobs.FUNCTION_BATCH, batch_format="pyarrow"), target)


def inference(source: str, target: str) -> None:
    # Ray reads a small input as one block, which only one actor would get.
    read(source, "id").repartition(4 * table_jobs.CPUS).map_batches(
        Model,
        fn_constructor_args=[table_jobs.model_beside(source)],
        compute=ray.data.ActorPoolStrategy(size=table_jobs.CPUS),
        batch_size=table_jobs.MODEL_BATCH,
        batch_format="pyarrow",
    ).write_parquet(target)


folder = tempfile.mkdtemp(prefix="ray")
try:
    # With an actor on each CPU, Ray would have none left for reading.
    ray.init(num_cpus=table_jobs.CPUS + 1, _node_ip_address="127.0.0.1", include_dashboard=False, log_to_driver=False, _temp_dir=folder)
    table_jobs.serve({"sql": sql, "function": function, "inference": inference})
finally:
    ray.shutdown()
    shutil.rmtree(folder, ignore_errors=True)
