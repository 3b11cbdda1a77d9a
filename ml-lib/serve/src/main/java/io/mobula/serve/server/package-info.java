/**
 * Replicas that are HTTP servers of other programs: their processes, and the connections to them (ADR 121). Internal: programs must not use it.
 *
 * <p>May depend on: the API, the public types of {@code serve}, its packages for HTTP and for replicas, the process groups and containers of workflows, Netty's codecs. Concurrency: each request blocks the thread of its call to the replica; each class names its rule.
 */
@NullMarked
package io.mobula.serve.server;

import org.jspecify.annotations.NullMarked;
