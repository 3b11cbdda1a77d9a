import numpy  # noqa: F401


def run():
    pass
