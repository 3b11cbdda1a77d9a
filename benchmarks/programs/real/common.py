"""The parts of the real programs that several systems share. `system` is the module mobula or ray."""

import itertools
import os

CORES = len(os.sched_getaffinity(0))


def parameter_server(system, rounds):
    import regression

    server = system.remote(regression.Server).remote()
    worker_class = system.remote(regression.Worker)
    workers = [worker_class.remote(seed) for seed in range(CORES)]
    weights = server.apply.remote()
    for _ in range(rounds):
        weights = server.apply.remote(*[worker.gradient.remote(weights) for worker in workers])
    return system.get(server.checksum.remote())


def grid(trees):
    return {"depth": [6, 5, 4, 3], "rate": [0.05, 0.1, 0.15, 0.2, 0.3, 0.5], "trees": [trees]}


def configs(trees):
    choices = grid(trees)
    return [dict(zip(choices, values, strict=True)) for values in itertools.product(*choices.values())]


def train(config):
    import boosting  # here, so that only the processes that train pay for it

    return boosting.train(config)


def losses(trials):
    """The result of a sweep, from pairs of a configuration and its metrics."""
    return sorted((config["depth"], config["rate"], metrics["loss"]) for config, metrics in trials)


def sweep_by_tasks(system, trees):
    trial = system.remote(train)
    metrics = system.get([trial.remote(config) for config in configs(trees)])
    return losses(zip(configs(trees), metrics, strict=True))


WITH_REMOTE_CALLS = {"parameter-server": parameter_server, "xgboost-tasks": sweep_by_tasks}
