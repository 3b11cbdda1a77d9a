/** Plans and their execution. A source lists shards, steps change their rows, and one task takes each shard through all steps into a sink. It uses only {@code sql}. */
@NullMarked
package io.mobula.data.plan;

import org.jspecify.annotations.NullMarked;
