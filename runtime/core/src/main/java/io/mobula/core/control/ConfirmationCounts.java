package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The last death that each process of a set has confirmed. Counts the processes at each number, so that no operation looks at all of them. */
final class ConfirmationCounts {
    private final Map<ProcessId, Long> confirmed = new LinkedHashMap<>();
    private final TreeMap<Long, Integer> counts = new TreeMap<>();

    /** Adds a process, unless it is in the set. Returns whether it was added. */
    boolean add(ProcessId process, long index) {
        if (confirmed.putIfAbsent(process, index) != null) return false;
        counts.merge(index, 1, Integer::sum);
        return true;
    }

    /** Records a confirmation. Returns false if it is no news, or if the process is not in the set. */
    boolean raise(ProcessId process, long index) {
        Long before = confirmed.get(process);
        if (before == null || before >= index) return false;
        uncount(before);
        confirmed.put(process, index);
        counts.merge(index, 1, Integer::sum);
        return true;
    }

    /** Removes a process, and returns its last confirmation. */
    OptionalLong remove(ProcessId process) {
        Long before = confirmed.remove(process);
        if (before == null) return OptionalLong.empty();
        uncount(before);
        return OptionalLong.of(before);
    }

    private void uncount(long index) {
        counts.computeIfPresent(index, (_, count) -> count == 1 ? null : count - 1);
    }

    /** The last death that all processes have confirmed, at most {@code last}. */
    long byAll(long last) {
        return counts.isEmpty() ? last : Math.min(last, counts.firstKey());
    }

    Map<ProcessId, Long> each() {
        return Collections.unmodifiableMap(confirmed);
    }
}
