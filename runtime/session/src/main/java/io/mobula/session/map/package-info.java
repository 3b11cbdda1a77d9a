/**
 * The caller's side of a parallel map (ADR 138). {@link io.mobula.session.map.ParallelMap} takes items from an {@link
 * io.mobula.session.map.ItemSource}, in batches of a {@link io.mobula.session.map.BatchSize}. It knows the session only
 * as {@link io.mobula.session.map.BatchTasks}.
 */
@NullMarked
package io.mobula.session.map;

import org.jspecify.annotations.NullMarked;
