"""DuckDB's side of the table benchmarks. It also makes the input, and checks the results of all systems."""

import os
from itertools import pairwise

import table_jobs
from table_jobs import files

# isort: split
import duckdb
import numpy as np

FILES = 8
LAYERS = [2, 256, 256, 256, 1]

db = duckdb.connect(config={"autoinstall_known_extensions": False, "autoload_known_extensions": False, "threads": table_jobs.CPUS})
db.execute("SET enable_progress_bar = false")


def write(rows: duckdb.DuckDBPyRelation, folder: str, part: int = 0) -> None:
    os.makedirs(folder, exist_ok=True)
    rows.write_parquet(f"{folder}/part-{part}.parquet")


def read(folder: str) -> duckdb.DuckDBPyRelation:
    return db.read_parquet(files(folder))


def sql(source: str, target: str) -> None:
    mapped = read(source).select("shop, amount * price AS revenue, 1 / (1 + exp(0.3e0 * amount - 0.05e0 * price)) AS score")
    write(mapped.aggregate("shop, sum(revenue) AS revenue, sum(score) AS score", "shop"), target)


def make_sales(rows: str, target: str) -> None:
    for part in range(FILES):
        first, end = int(rows) * part // FILES, int(rows) * (part + 1) // FILES
        mixed = db.sql(f"SELECT range AS id, range * 2654435761 % 4294967291 AS n FROM range({first}, {end})")
        columns = "id, (n // 7 % 1000)::INTEGER AS shop, (1 + n // 13 % 9)::INTEGER AS amount, (50 + n // 17 % 9950) / 100 AS price"
        write(mixed.select(columns), target, part)


def make_model(seed: str, target: str) -> None:
    """A dense network with random weights."""
    import onnx
    from onnx import helper, numpy_helper

    random = np.random.default_rng(int(seed))
    nodes, weights, value = [], [], "features"
    for layer, shape in enumerate(pairwise(LAYERS)):
        weights.append(numpy_helper.from_array(random.normal(0, shape[0] ** -0.5, shape).astype(np.float32), f"weights{layer}"))
        nodes.append(helper.make_node("MatMul", [value, f"weights{layer}"], [f"sums{layer}"]))
        value = f"layer{layer}"
        nodes.append(helper.make_node("Relu" if shape[1] > 1 else "Softsign", [f"sums{layer}"], [value]))
    features = helper.make_tensor_value_info("features", onnx.TensorProto.FLOAT, ["rows", LAYERS[0]])
    scores = helper.make_tensor_value_info(value, onnx.TensorProto.FLOAT, ["rows", 1])
    graph = helper.make_graph(nodes, "scores", [features], [scores], weights)
    onnx.save(helper.make_model(graph, ir_version=8, opset_imports=[helper.make_opsetid("", 17)]), target)


def expected_scores(source: str, target: str) -> None:
    """Scores each different pair of features once, and joins the scores to the rows."""
    pairs = read(source).select("amount, price").distinct().fetchnumpy()
    scores = table_jobs.Network(table_jobs.model_beside(source)).score(pairs["amount"], pairs["price"])
    db.register("scores", {name: np.asarray(values) for name, values in (pairs | {"score": scores}).items()})
    write(read(source).query("sales", "SELECT id, score FROM sales JOIN scores USING (amount, price)"), target)


def check(expected: str, actual: str) -> None:
    """The first column is the key. The others may differ by the rounding of their type."""
    ours, theirs = read(expected), read(actual)
    key, *values = ours.columns
    tolerance = 1e-4 if ours.types[-1] == "FLOAT" else 1e-9
    close = " AND ".join(f"abs(e.{name} - a.{name}) <= {tolerance} * greatest(1, abs(e.{name}))" for name in values)
    ours.create_view("e")
    theirs.create_view("a")
    [(wanted, rows, right)] = db.sql(
        f"SELECT (SELECT count(*) FROM e), (SELECT count(*) FROM a), count(DISTINCT {key}) FROM e JOIN a USING ({key}) WHERE {close}"
    ).fetchall()
    if not wanted == rows == right:
        raise SystemExit(f"The result is wrong: it has {rows} rows, and {right} of the {wanted} expected ones.")


table_jobs.serve({"sql": sql, "make-sales": make_sales, "make-model": make_model, "expected-scores": expected_scores, "check": check})
