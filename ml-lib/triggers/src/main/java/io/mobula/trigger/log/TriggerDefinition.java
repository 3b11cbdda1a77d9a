package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.trigger.Overlap;
import java.util.Optional;

/**
 * The part of a trigger that its user sets.
 *
 * @param inputJson if empty, a run gets the body of its webhook, or no input
 */
public record TriggerDefinition(
        @Field(1) String name,
        @Field(2) Source source,
        @Field(3) Overlap overlap,
        @Field(4) String workflow,
        @Field(5) Optional<String> inputJson) {}
