package io.mobula.core.place;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds pushes that wait on a busy host although they could start on another.
 *
 * <p>The search runs once per {@link #PERIOD_NANOS}, and only for shapes without tasks in this owner's queue, because those would use the free hosts first. If a host answers as many tasks in a
 * period as are waiting there, none are called back.
 *
 * <p>If a host answers none, a push may be waiting there without the owner knowing it: small tasks of other owners may leave gaps that are too small for a large task. The host is then asked to
 * return pushes that have not started, and to report its load.
 *
 * <p>So a task moves at most once per period, and never more tasks move than there is room for.
 */
final class Recalls {
    static final long PERIOD_NANOS = 1_000_000_000;

    /**
     * A request to a host to return pushes that have not started.
     *
     * @param count maximum number of pushes to return; 0 only asks for the host's load
     */
    record Recall(Window from, int count) {}

    private Recalls() {}

    /**
     * The recalls that are due. Restarts the count of answers for the next period.
     *
     * @param unstarted 1 if another node could start an executor for a returned push, else 0
     */
    static List<Recall> due(Window[] all, int unstarted) {
        var recalls = new ArrayList<Recall>();
        int room = 0;
        for (Window window : all) room += window.room();
        for (Window window : all) {
            int elsewhere = Math.max(0, room - window.room());
            int stuck = window.waiting() - window.answered;
            boolean silent = window.answered == 0 && window.open > 0;
            window.answered = 0;
            if (window.host.outOfReach) continue; // the request would only arrive when the host can be reached again
            if (silent) {
                recalls.add(new Recall(window, Math.min(window.open, Math.max(elsewhere, unstarted))));
            } else if (stuck > 0 && elsewhere > 0) {
                int count = Math.min(stuck, elsewhere);
                room -= count;
                recalls.add(new Recall(window, count));
            }
        }
        return recalls;
    }
}
