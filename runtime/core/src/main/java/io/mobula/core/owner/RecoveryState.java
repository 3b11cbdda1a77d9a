package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Extra state of a task whose value or arguments were lost, or whose process died (TASK-8, REF-11). */
final class RecoveryState {
    /** After this many pushes that missed bytes of an argument, the task fails. */
    static final int MOST_MISSES = 16;

    /** After this many crashes of its process, the task is considered the cause. One crash may be a coincidence. */
    static final int MOST_CRASHES = 2;

    /** The largest number of process deaths caused by other tasks that cost this task no attempt. Later ones do, because this task may have caused them after all. */
    static final int MOST_SPARED = 20;

    /** The process that had the lost value, if this task recomputes it; else null. */
    @Nullable
    ProcessId lostAt;

    /** Indexes of dependencies that are being resolved again, because their bytes are missing or their owner has died. Refs that the task only carries are numbered after the dependencies. */
    final BitSet reopened = new BitSet();

    /** Number of processes that crashed while the task's body ran there (TASK-11). */
    int crashes;

    /** Number of processes that another task's body ended while this task was there. */
    int spared;

    /** Number of attempts that were lost with silent hosts and did not count against {@code maxRetries} (TASK-6). */
    int excused;

    /** Refs of the task whose owners have died, and their replacements (REF-11). */
    Map<RefKey, RefKey> renamed = Map.of();

    int misses;

    /** The last of these misses. */
    @Nullable
    FailedFetch failedFetch;

    /** True if the task recomputes a value that nothing needs any more. */
    boolean abandoned;
}
