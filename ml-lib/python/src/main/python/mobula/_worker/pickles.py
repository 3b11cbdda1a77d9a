"""Pickles name this module."""

from mobula._values.pickles import load_tensor

__all__ = ["load_tensor"]
