package io.mobula.run.asset;

import io.mobula.run.record.Field;

/**
 * The step that has made a version.
 *
 * @param code the version of the step's code
 * @param cacheKey the key under which the step's result is cached; empty without a cache
 */
public record Producer(
        @Field(1) String workflow,
        @Field(2) String run,
        @Field(3) String step,
        @Field(4) String code,
        @Field(5) long scheduledMillis,
        @Field(6) String cacheKey) {}
