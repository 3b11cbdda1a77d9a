/**
 * Checks the contents of artifacts, and finds the steps that have saved and read them. Internal.
 *
 * <p>May depend on: the public types of {@code workflow}, {@code run}. Concurrency: one thread for each object.
 */
@NullMarked
package io.mobula.workflow.artifact;

import org.jspecify.annotations.NullMarked;
