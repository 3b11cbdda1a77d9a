/** The records of triggers and backfills in the journal. */
@NullMarked
package io.mobula.trigger.log;

import org.jspecify.annotations.NullMarked;
