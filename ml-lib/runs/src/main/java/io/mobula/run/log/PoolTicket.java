package io.mobula.run.log;

import io.mobula.api.Priority;
import io.mobula.run.record.Field;
import java.util.ArrayList;
import java.util.Locale;

/**
 * The request of a step for a slot.
 *
 * @param key the key by which steps take turns; may be empty
 * @param isForKey whether the request is for one of the slots that the key may use. Those form a pool of their own
 */
public record PoolTicket(
        @Field(1) String pool,
        @Field(2) Priority priority,
        @Field(3) String key,
        @Field(4) boolean isForKey) {
    /** No name of a user's pool contains this. */
    private static final String BEFORE_KEY = "#";

    /** The ticket of an entry of the kind {@link StepKind#POOL}. */
    public static PoolTicket of(StepHistory entry) {
        return entry.began().step().ticket().orElseThrow();
    }

    /** A text for people, such as {@code db} or {@code db [high priority, key acme]}. */
    public String describe() {
        var notes = new ArrayList<String>(2);
        if (priority != Priority.NORMAL) notes.add(priority.name().toLowerCase(Locale.ROOT) + " priority");
        if (isForKey || !key.isEmpty()) notes.add((isForKey ? "limit of key " : "key ") + key);
        return notes.isEmpty() ? pool : pool + " [" + String.join(", ", notes) + "]";
    }

    /** The name under which the slot is counted. */
    public String countedPool() {
        return isForKey ? pool + BEFORE_KEY + key.replace("%", "%25").replace("/", "%2F") : pool;
    }

    /** Whether the entry has a slot while this program executes its run. Slots end with the program that gave them. */
    public static boolean holdsSlot(StepHistory entry, String program) {
        // A slot that names no program holds for each one (ADR 101).
        return entry.kind() == StepKind.POOL
                && entry.last() instanceof RunEvent.Running slot
                && (slot.node().isEmpty() || slot.node().equals(program));
    }
}
