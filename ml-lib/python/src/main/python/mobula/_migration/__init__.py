"""Reads what earlier releases have stored, where only Python can. Java's part is the module `runtime/migration`."""
