/** Reads and writes tables as the assets of workflows: at the locations of a catalog, or as snapshots in a store. */
@NullMarked
package io.mobula.data.asset;

import org.jspecify.annotations.NullMarked;
