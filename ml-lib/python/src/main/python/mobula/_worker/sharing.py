"""Pickles name this module."""

from mobula._values.sharing import load_part

__all__ = ["load_part"]
