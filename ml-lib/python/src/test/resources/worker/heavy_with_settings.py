import os

os.environ["MKL_NUM_THREADS"] = "3"

import numpy  # noqa: F401


def run():
    pass
