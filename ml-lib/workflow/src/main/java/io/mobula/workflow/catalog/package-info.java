/**
 * The parts of a {@link io.mobula.workflow.Catalog}: its file, its patterns, the hashes of the data at its locations, and
 * the locations that a running step sees. Not for programs.
 */
@NullMarked
package io.mobula.workflow.catalog;

import org.jspecify.annotations.NullMarked;
