"""The trials of `mobula bench --only python` in a plain process pool. Arguments: the row, the trials, the rounds."""

import os
import random
import sys
import time
from concurrent.futures import ProcessPoolExecutor

os.environ["OMP_NUM_THREADS"] = "1"  # as in the workers of both systems
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(__file__), "python"))

if __name__ == "__main__":
    import digits

    name, trials, rounds = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with ProcessPoolExecutor() as pool:  # its processes stay for all rounds, as Mobula's do
        for _ in range(rounds):
            start = time.perf_counter()
            results = list(pool.map(digits.train, [{"alpha": 10 ** random.uniform(-5, -1)} for _ in range(trials)]))
            assert len(results) == trials
            print("sample", name, time.perf_counter() - start, sep="\t", flush=True)
