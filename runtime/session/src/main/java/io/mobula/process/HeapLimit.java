package io.mobula.process;

import java.util.function.Consumer;

/**
 * The heap limit that all tasks of this process share, and the listener for tasks that reach it. Thread safety: any
 * thread.
 */
public final class HeapLimit {
    private static final long MIB = 1L << 20;

    private volatile String setting = "the JVM's -Xmx";
    private volatile Consumer<String> listener = _ -> {};

    /**
     * Sets the listener, and the name of the setting for messages. Must be called before the first task runs.
     *
     * @param settingName the name of the setting that raises the limit
     * @param onOutOfMemory receives a message for each task that failed with an OutOfMemoryError
     */
    public void configure(String settingName, Consumer<String> onOutOfMemory) {
        setting = settingName;
        listener = onOutOfMemory;
    }

    /**
     * The limit, and the setting that raises it. Current use is not shown, because the failed task has released most of
     * its memory by then.
     */
    public String describe() {
        return "the heap's limit is %,d MiB; %s raises it"
                .formatted(Runtime.getRuntime().maxMemory() / MIB, setting);
    }

    /** @param what a message with the task and its error */
    public void reportOutOfMemory(String what) {
        listener.accept(what);
    }
}
