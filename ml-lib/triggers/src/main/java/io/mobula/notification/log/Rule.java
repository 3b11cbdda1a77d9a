package io.mobula.notification.log;

import io.mobula.notification.Notification.Event;
import io.mobula.run.record.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The definition of a notification.
 *
 * @param workflow empty for all workflows
 * @param events sorted
 */
public record Rule(
        @Field(1) String name,
        @Field(2) Optional<String> workflow,
        @Field(3) List<Event> events,
        @Field(4) Optional<Duration> slowAfter,
        @Field(5) Target target) {
    public boolean has(Event event) {
        return events.contains(event);
    }

    /** Whether both rules report the same events from their position in the feed on. */
    boolean followsFeedLike(Rule other) {
        return workflow.equals(other.workflow)
                && has(Event.FAILED) == other.has(Event.FAILED)
                && has(Event.SUCCEEDED) == other.has(Event.SUCCEEDED)
                && has(Event.RETRYING) == other.has(Event.RETRYING);
    }
}
