package io.mobula.python.values;

import io.mobula.python.PythonValue;

/** An argument that arrives as a copy whose arrays can be changed, as a checkpoint must. */
public record Writable(PythonValue value) {}
