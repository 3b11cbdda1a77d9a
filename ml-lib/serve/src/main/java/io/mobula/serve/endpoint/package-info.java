/**
 * The paths and gRPC methods that a listener answers: routes, health checks and the Open Inference Protocol. Internal: programs must not use it.
 *
 * <p>May depend on: the other subpackages of {@code serve}, Jackson. Concurrency: requests come on any thread.
 */
@NullMarked
package io.mobula.serve.endpoint;

import org.jspecify.annotations.NullMarked;
