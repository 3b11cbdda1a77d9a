package io.mobula.core.id;

import java.util.HexFormat;

/**
 * Identifies an actor across all its restarts. Like a task's id, it is a hash of the parent, the index among the
 * parent's children, and the code.
 */
public record ActorId(long high, long low) implements Comparable<ActorId> {
    @Override
    public int compareTo(ActorId other) {
        int first = Long.compareUnsigned(high, other.high);
        return first != 0 ? first : Long.compareUnsigned(low, other.low);
    }

    /** 16 hex digits: enough to tell actors of one cluster apart. */
    @Override
    public String toString() {
        return "actor-" + HexFormat.of().toHexDigits(high);
    }
}
