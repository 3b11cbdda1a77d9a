"""The Python part of MixedWorkloadProcessIT. Each line of standard input starts a round."""

import os
import sys
import time
from pathlib import Path

import mobula
from mobula.util.scheduling_strategies import NodeAffinitySchedulingStrategy

FOLDER = Path(sys.argv[1])
NODES, KEYS = map(int, sys.argv[2:])
RETRIES = 10


def pass_gate(name, number, member):
    """Notes the arrival, and waits until the round with this number is open. See Gate.java."""
    with open(FOLDER / name / "trace", "a") as trace:
        trace.write(f"{number} {member} {os.getpid()}\n")
    while not (FOLDER / name / f"open-{number}").exists():
        time.sleep(0.2)


@mobula.remote(num_cpus=0.1, max_retries=RETRIES)
def extend(chain, number, member):
    pass_gate("python-functions", number, member)
    return [*chain, number]


class Ledger(mobula.Restorable):
    def __init__(self, _name):
        self.entries = []

    def append(self, entry):
        self.entries.append(entry)
        return self.entries

    def append_as_actor(self, number):
        self.append(2 * number)
        pass_gate("python-actor", number, 0)
        return self.entries

    def append_as_key(self, number, member):
        """A repeat of this call must not change the other key again."""
        self.append(number)
        called = mobula.get(mobula.by_key("python").of(f"called-{member}").append.remote(number))
        pass_gate("python-keys", number, member)
        return self.entries, called

    def snapshot(self):
        return self.entries

    def restore(self, state):
        self.entries = state


def prefer(member):
    return NodeAffinitySchedulingStrategy(f"node-{member + 1}", soft=True)


def expect(refs, expected):
    actual = mobula.get(refs)
    assert actual == expected, f"expected {expected}, but got {actual}"


mobula.init("auto")
actor = mobula.remote(Ledger).options(max_restarts=-1, max_task_retries=RETRIES).remote("actor")
keys = mobula.by_key("python").define(Ledger)
chains = [mobula.put([member]) for member in range(NODES)]

for number, _ in enumerate(sys.stdin):
    chains = [
        extend.options(scheduling_strategy=prefer(member)).remote(chain, number, member)
        for member, chain in enumerate(chains)
    ]
    of_actor = [actor.append_as_actor.remote(number), actor.append.remote(2 * number + 1)]
    of_keys = [keys.of(f"held-{member}").append_as_key.remote(number, member) for member in range(KEYS)]

    rounds = list(range(number + 1))
    expect(chains, [[member, *rounds] for member in range(NODES)])
    expect(of_actor, [list(range(2 * number + 1)), list(range(2 * number + 2))])
    expect(of_keys, [(rounds, rounds)] * KEYS)
    print(f"round {number} is right", flush=True)
