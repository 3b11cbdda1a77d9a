package io.mobula.session.stored;

/**
 * Receives events about values that are too large for messages. Called on the thread that noticed the event;
 * implementations must be quick and throw nothing.
 */
public interface StoreWatch {
    StoreWatch NONE = new StoreWatch() {
        @Override
        public void fetched(String object, long bytes, long startNanos, Arrival arrival) {}

        @Override
        public void refused(String why) {}
    };

    enum Arrival {
        CAME,
        FAILED
    }

    /** Called after a value was requested from another process. */
    void fetched(String object, long bytes, long startNanos, Arrival arrival);

    /** Called after this thread has read or written a value. Before reading, it may have waited for the bytes. */
    default void copied(long waitedNanos, long copyNanos) {}

    /** Called when the store had no room for a value. */
    void refused(String why);
}
