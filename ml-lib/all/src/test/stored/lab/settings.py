"""A module whose global lab.py changes."""

UNIT = "none"
