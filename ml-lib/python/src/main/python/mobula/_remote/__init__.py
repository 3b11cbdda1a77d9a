"""Remote functions, actors and refs. The Java package `io.mobula.python.remote` is the other side."""
