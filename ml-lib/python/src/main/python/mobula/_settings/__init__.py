"""Finds the globals and environment variables that code reads, and that a worker would see with other values."""
