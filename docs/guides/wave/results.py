import pickle
import sys
from pathlib import Path

import mobula

run = mobula.connect().run(sys.argv[1], allow_pickle=True)
Path("best.pkl").write_bytes(pickle.dumps(run.result()["checkpoint"]))
for trial in run.trials()[:3]:
    print(f"{trial['metrics']['error']:.4f} with {trial['config']['bumps']} bumps")
