"""The tasks of `mobula bench --only python`. Mobula and Ray run this same code."""

import numpy as np


def empty():
    pass


def make():
    return np.ones(12_500_000)


def total(array):
    return float(array.sum())
