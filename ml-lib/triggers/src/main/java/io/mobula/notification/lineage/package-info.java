/**
 * Reports runs, their steps and their assets to an <a href="https://openlineage.io">OpenLineage</a> server or to a file.
 *
 * {@snippet :
 * OpenLineage.on(mobula).sendTo(LineageTarget.http(URI.create("https://lineage.example.com")).apiKey("lineage-key"));
 * }
 *
 * <p>A cluster, or a Mobula folder, has one target. Events are made from the journal, so runs never wait for the
 * target. {@code docs/assets.md} lists the events.
 *
 * <p>The items of a map share a job, and a retry of a run is a new run. Runs have the facets {@code nominalTime} and
 * {@code tags}, and {@code errorMessage} after a failure. An attempt of a task also has {@code parent}. The tags are
 * {@code run}, {@code partition}, {@code step}, {@code attempt} and {@code cached}.
 *
 * <p>The metadata {@code columns} has a line for each column, with a tab before its type. A table that is saved as an
 * asset needs no such metadata. It gets the facet {@code schema} if it has at most 30 columns, whose names and types
 * have at most 40 characters.
 */
@NullMarked
package io.mobula.notification.lineage;

import org.jspecify.annotations.NullMarked;
