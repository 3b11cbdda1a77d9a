package io.mobula.run.reuse;

import io.mobula.api.spi.ThisProgram;
import java.util.UUID;

/** Names the work of the running job in this process. */
public final class LocalJob {
    private static volatile String id = UUID.randomUUID().toString();

    static {
        ThisProgram.resetAtEachEnd(() -> id = UUID.randomUUID().toString());
    }

    private LocalJob() {}

    /** A random text. Another job or another process has another one. */
    public static String id() {
        return id;
    }
}
