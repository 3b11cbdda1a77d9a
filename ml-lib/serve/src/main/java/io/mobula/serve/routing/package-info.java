/**
 * The parts of a listener or a handle that carry a request to a replica, and its answer back. Internal: programs must not use it.
 *
 * <p>May depend on: the API, {@code serve.core}, {@code serve.http}, {@code serve.grpc}, {@code serve.infer}, {@code serve.replica}, Netty's timer. Concurrency: a request may be answered on any thread.
 */
@NullMarked
package io.mobula.serve.routing;

import org.jspecify.annotations.NullMarked;
