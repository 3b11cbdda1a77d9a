/** Reads the feed and the logs of runs, turns them into OpenLineage events, and sends those. */
@NullMarked
package io.mobula.notification.lineage.exec;

import org.jspecify.annotations.NullMarked;
