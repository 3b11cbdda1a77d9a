import missing_library  # noqa: F401
