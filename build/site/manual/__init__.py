"""Builds the manual's site. It rewrites the plain Markdown of the repository as MyST, and gives that to Sphinx."""
