"""Reads and steers work through the control API, and uploads workflow files."""
