/**
 * The nodes of a wired graph: their join rules, their execution, the assets that flow between them, and their drawing. Internal.
 *
 * <p>May depend on: the public types of {@code workflow}, {@code run}. Concurrency: a wired graph is immutable; each execution has its own lock.
 */
@NullMarked
package io.mobula.workflow.graph;

import org.jspecify.annotations.NullMarked;
