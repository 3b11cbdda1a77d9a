"""Pickles of earlier releases name this module."""

from mobula._values.values import load_stored as load

__all__ = ["load"]
