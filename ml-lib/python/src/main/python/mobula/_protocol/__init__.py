"""The one connection of a Python process to the JVM beside it. `io.mobula.python.protocol` is the other side."""
