package io.mobula.run.progress;

import io.mobula.run.record.Field;
import java.util.Map;

/**
 * The few figures of a run that a list shows.
 *
 * @param done the trials that have ended, or the newest step of a training run
 * @param size the trials of a sweep, or the ranks of a training run
 * @param metrics the best value of a sweep, or the first metrics of the newest step
 */
public record Headline(
        @Field(1) long done,
        @Field(2) long size,
        @Field(value = 3, as = StoredPlainValue.class) Map<String, Object> metrics) {}
