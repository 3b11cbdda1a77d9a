"""The pickles that `DataPickle` writes in Java name this module."""

from mobula._values.values import load_stored as load

__all__ = ["load"]
