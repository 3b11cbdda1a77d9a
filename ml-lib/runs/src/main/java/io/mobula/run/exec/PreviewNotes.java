package io.mobula.run.exec;

import io.mobula.run.core.AttemptId;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The facts that a dry run collects to say what would run. Thread safety: any thread. */
public final class PreviewNotes {
    /** The answer of a task's cache. */
    public enum Cache {
        /** The task has no cache, or must not use it. */
        UNUSED,
        HIT,
        MISS,
        /** A look would record versions of assets, or needs results that do not exist yet. */
        UNKNOWN
    }

    /** A body that only continues a saved sweep or training run, so that it can answer for itself. */
    public record SavedWork(StepBody body, AttemptId attempt) {}

    /**
     * A task without a recorded end.
     *
     * @param isCertain false if the dry run has reached it only with {@link StandIns}
     * @param miss why the cache has no result
     * @param unseen for a hit, see {@link io.mobula.run.log.StepReads#unseen}
     */
    public record Due(
            RunEvent.Step identity,
            FactNames names,
            boolean isCertain,
            Cache cache,
            Optional<String> miss,
            List<String> unseen,
            Optional<SavedWork> work) {}

    private final Map<String, Due> tasks = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<String, String> leftOut = new ConcurrentHashMap<>();
    private final Map<String, boolean[]> begunItems = new ConcurrentHashMap<>();

    public Optional<Due> task(String path) {
        return Optional.ofNullable(tasks.get(path));
    }

    /** The paths of the tasks, in the order in which they were reached. Call it after the dry run. */
    public Set<String> paths() {
        return tasks.keySet();
    }

    /** For each step that is reached and does not run, the reason. */
    public Map<String, String> leftOut() {
        return leftOut;
    }

    /** The paths of the items that the maps have not begun. Call it after the dry run. */
    public Stream<String> waitingItems() {
        return begunItems.entrySet().stream()
                .flatMap(map -> IntStream.range(0, map.getValue().length)
                        .filter(index -> !map.getValue()[index])
                        .mapToObj(index -> StepPaths.item(map.getKey(), index)));
    }

    /** @param begun is not copied, because the map sets an element when it begins that item */
    void noteItems(String map, boolean[] begun) {
        begunItems.put(map, begun);
    }

    /** @param identity has the number of the task's earlier successes */
    void noteTask(Scope scope, RunEvent.Step identity, TaskCode code) {
        LiveRun run = scope.run;
        boolean isCertain = !run.replay.hasUsedStandIns();
        boolean mayUseCache = scope.options.cache().isPresent() && identity.repeats() == 0;
        Optional<SavedWork> work = isCertain && code.onlyContinuesSavedWork()
                ? Optional.of(new SavedWork(
                        code.save(scope, scope.effectId(identity)).body(),
                        new AttemptId(run.id, scope.path(), run.generation, 1)))
                : Optional.empty();
        Cache cache = mayUseCache ? Cache.UNKNOWN : Cache.UNUSED;
        tasks.put(
                scope.path(), new Due(identity, code.factNames(), isCertain, cache, Optional.empty(), List.of(), work));
    }

    void noteHit(String path, List<String> unseen) {
        noteCache(path, Cache.HIT, Optional.empty(), unseen);
    }

    void noteMiss(String path, Optional<String> why) {
        noteCache(path, Cache.MISS, why, List.of());
    }

    private void noteCache(String path, Cache answer, Optional<String> miss, List<String> unseen) {
        tasks.computeIfPresent(
                path, (_, task) -> new Due(task.identity, task.names, task.isCertain, answer, miss, unseen, task.work));
    }
}
