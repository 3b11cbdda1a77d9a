"""The two forms of a value: a pickle, which only Python opens, and data, which Java can read and write."""
