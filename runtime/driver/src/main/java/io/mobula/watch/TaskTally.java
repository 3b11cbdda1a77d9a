package io.mobula.watch;

import io.mobula.core.owner.PendingCensus;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts tasks by job, name and state. The number of names is limited, so that the answer fits into a message. */
final class TaskTally {
    private record Group(String job, String name, TaskRow.State state) {}

    private final Map<Group, Long> counts = new LinkedHashMap<>();

    void add(String job, String name, TaskRow.State state) {
        var group = new Group(job, name, state);
        boolean apart = counts.size() < PendingCensus.MOST_GROUPS || counts.containsKey(group);
        counts.merge(apart ? group : new Group(job, PendingCensus.OTHERS, state), 1L, Long::sum);
    }

    List<TaskCount> counts() {
        var all = new ArrayList<TaskCount>();
        counts.forEach((group, count) -> all.add(new TaskCount(group.job, group.name, group.state, count)));
        return all;
    }
}
