/**
 * Runs Python code as tasks, steps, trials, ranks and replicas. Java decides what runs where; a worker, a Python process
 * on the node, computes.
 *
 * <p>{@link io.mobula.python.Python#project} packs a folder with its environment. The {@link
 * io.mobula.python.PythonProject} names code in it as {@code module:name}, and gives bodies for the other libraries.
 *
 * {@snippet :
 * var code = Python.project(Path.of("ml"));
 * ObjectRef<PythonValue> model = mobula.submit(code.function("digits:fit").task(PythonValue.class, 0.01));
 * double accuracy = mobula.submit(code.function("digits:score").task(Double.class, model)).get();
 * }
 *
 * <p>A value is bound to a Java type, or passed on unopened as a {@link io.mobula.python.PythonValue}. An exception in
 * Python becomes a {@link io.mobula.python.PythonException}. A worker that dies counts as a lost process. {@code
 * docs/python.md} has the rules.
 */
@NullMarked
package io.mobula.python;

import org.jspecify.annotations.NullMarked;
