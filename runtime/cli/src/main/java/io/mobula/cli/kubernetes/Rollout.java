package io.mobula.cli.kubernetes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which outdated pod stops next. A working pod stops only while all others are up, whatever their role, because a
 * saved value has its two copies on any two nodes.
 */
final class Rollout {
    sealed interface Decision {}

    /** All pods are ready, and none is outdated. */
    record Done() implements Decision {}

    record Wait(String reason) implements Decision {}

    /** Stops an outdated pod that works. */
    record Replace(Pod pod) implements Decision {}

    /** Stops an outdated pod that is down anyway. It waits for nothing, so a failed upgrade can be undone. */
    record Repair(Pod pod) implements Decision {}

    private Rollout() {}

    static Decision next(List<StatefulSet> sets, List<Pod> pods, Instant now) {
        if (sets.isEmpty() || sets.stream().anyMatch(set -> set.revision().isEmpty()))
            return new Wait("Kubernetes has not seen the latest StatefulSets yet");
        Map<String, Pod> byName = pods.stream().collect(Collectors.toMap(Pod::name, pod -> pod));
        var down = new ArrayList<String>();
        var unsettled = new ArrayList<String>();
        var outdated = new ArrayList<Pod>();
        for (StatefulSet set : sets) {
            for (String name : set.podNames().reversed()) {
                Pod pod = byName.get(name);
                if (pod == null || pod.isBeingDeleted()) {
                    down.add(name);
                    continue;
                }
                Optional<Instant> ready = pod.readySince();
                if (ready.isEmpty() && set.mustReplace(pod)) return new Repair(pod);
                if (ready.isEmpty()) down.add(name);
                else if (ready.get().plus(set.settleTime()).isAfter(now)) unsettled.add(name);
                if (set.mustReplace(pod)) outdated.add(pod);
            }
        }
        if (!down.isEmpty()) return new Wait(down.getFirst() + " is not ready");
        if (outdated.isEmpty()) return new Done();
        if (!unsettled.isEmpty()) return new Wait(unsettled.getFirst() + " has only just become ready");
        for (Pod surplus : pods) if (surplus.isBeingDeleted()) return new Wait(surplus.name() + " is stopping");
        return new Replace(outdated.getFirst());
    }
}
