"""Mobula for Python."""
