/** Pools of actors that hold a model and run whole shards. Internal. Only the driver's thread uses a started pool. */
@NullMarked
package io.mobula.data.pool;

import org.jspecify.annotations.NullMarked;
