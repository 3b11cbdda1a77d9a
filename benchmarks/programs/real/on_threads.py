"""The real programs in one process. NumPy and XGBoost let threads run at once. Arguments: the program and its size."""

import sys
from concurrent.futures import ThreadPoolExecutor

import common


def parameter_server(pool, rounds):
    import regression

    server = regression.Server()
    workers = [regression.Worker(seed) for seed in range(common.CORES)]
    for _ in range(rounds):
        server.apply(*pool.map(lambda worker: worker.gradient(server.weights), workers))
    return server.checksum()


def sweep(pool, trees):
    configs = common.configs(trees)
    return common.losses(zip(configs, pool.map(common.train, configs), strict=True))


if __name__ == "__main__":
    program = parameter_server if sys.argv[1] == "parameter-server" else sweep
    with ThreadPoolExecutor(common.CORES) as threads:
        print("result", program(threads, int(sys.argv[2])))
