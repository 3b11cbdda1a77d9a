"""Daft's side of the table benchmarks, on its native runner."""

import table_jobs
from table_jobs import files

# isort: split
import daft
import numpy as np
from daft import DataType, Expression, Series, col
from numpy.typing import NDArray

daft.set_runner_native()


@daft.func.batch(return_dtype=DataType.float64(), batch_size=table_jobs.FUNCTION_BATCH)
def revenue(amount: Series, price: Series) -> NDArray[np.float64]:
    return np.multiply(amount.to_arrow().to_numpy(), price.to_arrow().to_numpy())


@daft.func.batch(return_dtype=DataType.float64(), batch_size=table_jobs.FUNCTION_BATCH)
def score(amount: Series, price: Series) -> NDArray[np.float64]:
    return table_jobs.score(amount.to_arrow().to_numpy(), price.to_arrow().to_numpy())


@daft.cls(max_concurrency=table_jobs.CPUS)
class Model:
    def __init__(self, file: str) -> None:
        self.network = table_jobs.Network(file)

    @daft.method.batch(return_dtype=DataType.float32(), batch_size=table_jobs.MODEL_BATCH)
    def score(self, amount: Series, price: Series) -> NDArray[np.float32]:
        return self.network.score(amount.to_arrow().to_numpy(), price.to_arrow().to_numpy())


def grouped(revenues: Expression, scores: Expression) -> table_jobs.Job:
    def job(source: str, target: str) -> None:
        rows = daft.read_parquet(files(source)).select("shop", revenues.alias("revenue"), scores.alias("score"))
        rows.groupby("shop").agg(col("revenue").sum(), col("score").sum()).write_parquet(target)

    return job


def inference(source: str, target: str) -> None:
    scores = Model(table_jobs.model_beside(source)).score(col("amount"), col("price"))
    daft.read_parquet(files(source)).select("id", scores.alias("score")).write_parquet(target)


if __name__ == "__main__":
    amount, price = col("amount"), col("price")
    table_jobs.serve(
        {
            "sql": grouped(amount * price, 1 / (1 + (0.3 * amount - 0.05 * price).exp())),
            "function": grouped(revenue(amount, price), score(amount, price)),
            "inference": inference,
        }
    )
