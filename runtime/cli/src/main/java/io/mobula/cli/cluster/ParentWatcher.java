package io.mobula.cli.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Notices the end of the parent process. Standard input is a pipe from the parent, and it ends when the parent does, even after {@code kill -9}. */
public final class ParentWatcher {
    private ParentWatcher() {}

    /**
     * Runs {@code action} once, on a daemon thread, when the parent has ended. Ignores everything that the parent writes.
     *
     * @param parent the standard input that this process was started with
     */
    public static void onEnd(InputStream parent, Runnable action) {
        Thread.ofPlatform().daemon().name("stdin-end").start(() -> {
            drain(parent);
            action.run();
        });
    }

    private static void drain(InputStream parent) {
        try {
            parent.transferTo(OutputStream.nullOutputStream());
        } catch (IOException broken) {
            // A broken pipe also means that the parent has ended.
        }
    }
}
