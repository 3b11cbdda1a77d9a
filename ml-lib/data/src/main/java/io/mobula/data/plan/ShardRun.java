package io.mobula.data.plan;

import io.mobula.data.sql.Session;
import java.util.Optional;

/**
 * One attempt to compute one shard.
 *
 * @param index the position of the shard among those of the step or the sink, from 0
 * @param actor the object that the actor holds, if a {@link Pool} runs the shard
 */
public record ShardRun(Session session, int index, Optional<Object> actor, Shard shard) {}
