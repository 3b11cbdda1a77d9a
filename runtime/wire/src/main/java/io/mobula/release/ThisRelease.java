package io.mobula.release;

import java.util.Objects;

/** The release that this process runs. ADR 40 says when its protocol versions change. */
public final class ThisRelease {

    private ThisRelease() {}

    public static String name() {
        return Objects.requireNonNullElse(ThisRelease.class.getPackage().getImplementationVersion(), "development");
    }

    /** The oldest protocol version that this release still speaks. */
    public static int oldestProtocol() {
        return 2;
    }

    public static int newestProtocol() {
        return 7;
    }
}
