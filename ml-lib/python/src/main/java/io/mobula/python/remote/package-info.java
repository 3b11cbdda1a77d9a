/**
 * Remote functions and actors of Python programs. Python knows no nodes or retries: a JVM beside each Python process owns
 * its tasks and refs, and knows them by numbers. For a program that JVM is {@code ProgramMain}, and for a worker it is the
 * executor that has started it. Both use one {@code Peer}, which does the work that Python asks for.
 *
 * <p>A task is a {@code FunctionCall}, an actor is a {@code RemoteActor}, and a key is a {@code KeyActor}. Each
 * hands its work to a {@code PythonWorker}.
 */
@NullMarked
package io.mobula.python.remote;

import org.jspecify.annotations.NullMarked;
