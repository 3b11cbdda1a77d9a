package io.mobula.release;

import java.util.Objects;

/** The release that this process runs. ADR 40 says when its protocol version changes. */
public final class ThisRelease {

    private ThisRelease() {}

    public static String name() {
        return Objects.requireNonNullElse(ThisRelease.class.getPackage().getImplementationVersion(), "development");
    }

    /** All processes of a cluster must have the same. It is also the version of the data that this release writes. */
    public static int protocol() {
        return 8;
    }
}
