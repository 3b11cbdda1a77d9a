package io.mobula.sim;

import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the rare branches that a run has taken, so that tests can require a batch of seeds to cover each. */
public final class SimProbes {
    public static final String PROMOTED = "another copy took the place of a lost one";
    public static final String MADE_AGAIN = "a lost value was made again";
    public static final String ARGUMENT_MADE_AGAIN = "a freed argument was made again for a lost value";
    public static final String LOST_WHILE_MADE_AGAIN = "a value was lost while it was made again";
    public static final String PERSISTED = "a value was brought to a second node";
    public static final String REPLACED = "a copy was brought for one that was lost";
    public static final String SPARED = "a value had moved away from a drained node";
    public static final String ABANDONED = "a value was freed while it was made again";
    public static final String ARGUMENT_MISSED = "a push found its argument missing";
    public static final String READ_AGAIN = "a reader found the bytes missing and asked again";
    public static final String STALE = "a late result did not count";
    public static final String BORROW_FREED = "a borrow came after the free";
    public static final String NOT_MADE_AGAIN = "a lost value could not be made again";
    public static final String REF_REPLACED = "a ref whose owner had died was brought again by its task";
    public static final String FAILED_BY_OWNER_DEATH = "a task ended for want of a ref whose owner had died";
    public static final String ANSWERED_AGAIN = "a repeated call was answered from a snapshot";
    public static final String DONE_AGAIN = "a call that had run and was not saved ran again";
    public static final String SEVERAL_KEPT = "a snapshot told of several answers that were not acknowledged";
    public static final String SEVERAL_HELD_AT_DEATH = "several answers waited for a snapshot when their process died";
    public static final String COVERED = "a snapshot covered several calls";
    public static final String SAVED_TOO_LATE = "a snapshot came when another life had begun";
    public static final String SUCCESSOR_FOUND = "a route went on to the next actor";
    public static final String ROUTED_LATE = "a record of a route's actor came after one of its successor";
    public static final String HANDED_BACK = "a life gave a running call back to its caller";
    public static final String MOVED_BY_CALL = "a call made its actor move";
    public static final String UPDATE_AFTER_GAP = "an update of the control log came before an earlier one";
    public static final String SETTLED_BEFORE_LATER_DEATH = "a death was settled before a later one";
    public static final String VIEW_IN_PARTS = "a view came in parts";
    public static final String JOB_ASKED_FOR = "a process asked for a job that it had not been told of";
    public static final String DEATH_LEFT_OUT = "a process was not told of a death";
    public static final String LATE_DEATH = "a process heard of a death only when it asked";
    public static final String DEAD_FORGOTTEN = "a process forgot that another one is dead";
    public static final String EARLIER_DEATHS = "a new process was told of earlier deaths";

    private final TreeMap<String, Integer> reached = new TreeMap<>();

    void reached(String probe) {
        reached.merge(probe, 1, Integer::sum);
    }

    SortedMap<String, Integer> all() {
        return new TreeMap<>(reached);
    }
}
