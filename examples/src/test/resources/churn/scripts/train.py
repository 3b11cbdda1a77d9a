"""An ordinary project: tasks, a sweep and a deployment that read `data/` and write `results/`."""

import sys
from pathlib import Path
from urllib.request import urlopen

import joblib

import mobula

sys.path.append(str(Path(__file__).parents[1] / "src"))
import churn

churn.ROWS = int(sys.argv[1])
Path("results").mkdir(exist_ok=True)


@mobula.remote
def baseline(file):
    Path(f"results/{file.stem}.txt").write_text(f"{churn.fit(file, 2)[1]}\n")


def trial(config):
    model, score = churn.fit("data/region-0.npy", config["depth"])
    joblib.dump(model, "results/model.joblib")
    return {"score": score}


mobula.get([baseline.remote(file) for file in Path("data").glob("*.npy")])
search = mobula.sweep("churn", trial, space={"depth": {"choice": [1, 3, 5]}}, search="grid", maximize="score")
search.best.copy_files(".")
service = mobula.deploy("churn", churn.Scorer, get={"/leaves": "leaves"}, listen={"port": 0})
with urlopen(f"{service.url()}/leaves?first=7") as answer:
    Path("results/answer.txt").write_text(f"{search.best.config} {search.best.value} {answer.read().decode()}\n")
