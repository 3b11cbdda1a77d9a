from decimal import Decimal
from pathlib import Path

import mobula


@mobula.workflow
def nightly(w: mobula.Steps, day: str) -> str:
    folder = f"/tmp/sales/{day}"
    files = w.task("list", list_shops, folder)
    sums = w.map("shop", files, add_up)
    return w.task("report", report, folder, f"{day}: {sum(sums)}")


def list_shops(folder):
    return sorted(str(file) for file in Path(folder).iterdir() if file.suffix == ".csv")


def add_up(file):
    return sum(Decimal(line.split(",")[1]) for line in Path(file).read_text().splitlines())


def report(folder, line):
    Path(folder, "total.txt").write_text(line + "\n")
    return line
