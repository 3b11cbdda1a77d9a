package io.mobula.session;

import io.mobula.api.Mobula;

/** The state that belongs to a thread, as a caller sets it and a task could see or change it. */
final class CallerState {
    private static final int CALLS = 300;
    private static final ThreadLocal<String> PLAIN = new ThreadLocal<>();
    private static final ThreadLocal<String> INHERITED = new InheritableThreadLocal<>();
    private static final ScopedValue<String> SCOPED = ScopedValue.newInstance();
    private static final Object LOCK = new Object();

    private CallerState() {}

    /** The number of calls in which the task has seen or changed some state of this thread. */
    static int countSharedCalls(Mobula session) {
        int shared = 0;
        for (int i = 0; i < CALLS; i++) if (ScopedValue.where(SCOPED, "caller").call(() -> isShared(session))) shared++;
        return shared;
    }

    private static boolean isShared(Mobula session) {
        PLAIN.set("caller");
        INHERITED.set("caller");
        try {
            synchronized (LOCK) {
                boolean hasSeen = session.submit(CallerState::lookAndChange).get();
                return Thread.interrupted() || hasSeen || PLAIN.get() == null || INHERITED.get() == null;
            }
        } finally {
            PLAIN.remove();
            INHERITED.remove();
        }
    }

    private static boolean lookAndChange() {
        boolean sees = PLAIN.get() != null || INHERITED.get() != null || SCOPED.isBound() || Thread.holdsLock(LOCK);
        PLAIN.remove();
        INHERITED.remove();
        Thread.currentThread().interrupt();
        return sees;
    }
}
