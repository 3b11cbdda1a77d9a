package io.mobula.tune.exec;

import io.mobula.train.group.Drains;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Knows the nodes on which each task of a sweep depends, and notices their drains. Only for the thread of the sweep. */
final class TaskNodes {
    private final Drains drains;
    private final Map<TaskId, Set<String>> nodes = new HashMap<>();
    /** Remembered, because a node is no longer listed as draining when it has left. */
    private final Set<TaskId> drained = new HashSet<>();

    TaskNodes(Drains drains) {
        this.drains = drains;
    }

    void add(TaskId task, String node) {
        nodes.computeIfAbsent(task, _ -> new HashSet<>()).add(node);
    }

    boolean isDraining(TaskId task) {
        return drains.among(nodes.getOrDefault(task, Set.of())).isPresent();
    }

    void noticeDrains() {
        nodes.keySet().stream().filter(this::isDraining).forEach(drained::add);
    }

    /** Forgets a task that has ended. Returns whether one of its nodes was being drained. */
    boolean remove(TaskId task) {
        boolean wasDrained = drained.remove(task) || isDraining(task);
        nodes.remove(task);
        return wasDrained;
    }
}
