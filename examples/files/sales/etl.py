"""The steps of sales.yaml. Loading a region again replaces its rows, so a retry does no harm."""
import csv
import json
import sqlite3
import sys


def rows(export):
    with open(export, newline="") as file:
        return list(csv.DictReader(file))


def connect(warehouse):
    database = sqlite3.connect(warehouse, timeout=60)
    database.execute("create table if not exists sales (id primary key, day, region, cents integer)")
    return database


def regions(export):
    print(*sorted({row["region"] for row in rows(export)}), sep="\n")


def load(export, region, warehouse):
    with connect(warehouse) as database:
        database.executemany(
            "replace into sales values (:id, :day, :region, :cents)",
            [row for row in rows(export) if row["region"] == region])


def total(day, warehouse):
    count, cents = connect(warehouse).execute("select count(*), sum(cents) from sales where day = ?", [day]).fetchone()
    print(json.dumps({"day": day, "rows": count, "cents": cents}))


{"regions": regions, "load": load, "total": total}[sys.argv[1]](*sys.argv[2:])
