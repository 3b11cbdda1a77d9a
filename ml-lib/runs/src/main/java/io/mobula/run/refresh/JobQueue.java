package io.mobula.run.refresh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Knows which jobs of a refresh are next, because all that make their inputs have ended. Pure; for one thread. */
final class JobQueue {
    private final Map<String, RefreshJob> remaining = new LinkedHashMap<>();
    private final Map<String, RefreshJob> ready = new LinkedHashMap<>();
    private final Map<String, Integer> openInputs = new HashMap<>();
    private final Map<String, List<RefreshJob>> readers = new HashMap<>();
    private final Map<String, String> obstacles;

    /** @param obstacles for each job that cannot run, the reason */
    JobQueue(Collection<RefreshJob> jobs, Map<String, String> obstacles) {
        this.obstacles = new HashMap<>(obstacles);
        for (RefreshJob job : jobs) {
            remaining.put(job.id(), job);
            openInputs.put(job.id(), job.after().size());
            if (job.after().isEmpty()) ready.put(job.id(), job);
            job.after()
                    .forEach(id ->
                            readers.computeIfAbsent(id, _ -> new ArrayList<>()).add(job));
        }
    }

    Collection<RefreshJob> ready() {
        return ready.values();
    }

    int remaining() {
        return remaining.size();
    }

    RefreshJob firstRemaining() {
        return remaining.values().iterator().next();
    }

    /** Empty if the job has ended, or was never in this queue. */
    Optional<RefreshJob> find(String id) {
        return Optional.ofNullable(remaining.get(id));
    }

    /** The reason why a ready job cannot run. */
    Optional<String> obstacle(RefreshJob job) {
        return Optional.ofNullable(obstacles.get(job.id()));
    }

    /** Does nothing for a job that {@link #find} does not find. */
    void end(String id, boolean isFresh) {
        RefreshJob job = remaining.remove(id);
        if (job == null) return;
        ready.remove(id);
        for (RefreshJob reader : readers.getOrDefault(id, List.of())) {
            if (!isFresh) obstacles.putIfAbsent(reader.id(), "its input " + job + " was not made");
            if (openInputs.merge(reader.id(), -1, Integer::sum) == 0 && remaining.containsKey(reader.id()))
                ready.put(reader.id(), reader);
        }
    }
}
