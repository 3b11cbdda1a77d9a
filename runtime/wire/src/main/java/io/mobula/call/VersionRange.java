package io.mobula.call;

import io.mobula.release.ThisRelease;
import java.util.OptionalInt;

/** The protocol versions that a process supports, both limits included. */
public record VersionRange(int min, int max) {
    /** The versions that this build supports. */
    public static final VersionRange CURRENT =
            new VersionRange(ThisRelease.oldestProtocol(), ThisRelease.newestProtocol());

    public VersionRange {
        if (min < 1 || max < min) throw new IllegalArgumentException("Not a version range: " + min + " to " + max);
    }

    /** The newest version that both sides support. */
    public OptionalInt newestCommon(VersionRange other) {
        int newest = Math.min(max, other.max);
        return newest < Math.max(min, other.min) ? OptionalInt.empty() : OptionalInt.of(newest);
    }

    @Override
    public String toString() {
        return min == max ? "version " + min : "versions " + min + " to " + max;
    }
}
