package io.mobula.node;

import io.mobula.core.host.HostCensus;
import io.mobula.core.id.ActorId;
import io.mobula.process.LocalProcess;
import io.mobula.report.Counts;
import io.mobula.session.error.ActorNames;
import io.mobula.store.ObjectStore;
import io.mobula.wire.EncodedWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the work and data that keep a draining node from leaving. */
final class DrainBlockers {
    private static final int NAMED = 3;

    /** The number of running tasks whose names are read. */
    private static final int SEEN = 100;

    private DrainBlockers() {}

    /**
     * The work and data of a process.
     *
     * @param open the number of tasks and calls that have not ended, or whose result is not acknowledged
     * @param running the names of some of them
     * @param actors the labels of the actors
     * @param owned the number of tasks that tasks in this process have submitted and that have not ended
     * @param jobs the submitted jobs, each as its id and name
     * @param durable the number of durable values that too few other nodes have
     */
    record Remaining(
            int open,
            List<String> running,
            List<String> actors,
            long owned,
            ObjectStore.Primaries stored,
            List<String> jobs,
            int executors,
            int durable) {}

    /** Describes the blockers; empty if the node can leave without loss. */
    static Optional<String> describe(Remaining left) {
        List<String> parts = new ArrayList<>();
        if (left.open() > 0)
            parts.add(Counts.of(left.open(), "task or call", "tasks and calls") + " under way" + named(left.running()));
        if (!left.actors().isEmpty()) parts.add(Counts.of(left.actors().size(), "actor") + named(left.actors()));
        if (left.owned() > 0) parts.add(Counts.of(left.owned(), "task") + " submitted by its tasks");
        if (left.stored().count() > 0)
            parts.add(Counts.of(left.stored().count(), "object") + " of "
                    + left.stored().bytes() + " bytes that others hold");
        if (!left.jobs().isEmpty()) parts.add(Counts.of(left.jobs().size(), "submitted job") + named(left.jobs()));
        if (left.durable() > 0)
            parts.add(Counts.of(left.durable(), "durable value") + " that too few other nodes have");
        if (left.executors() > 0) parts.add(Counts.of(left.executors(), "process", "processes") + " of jobs");
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }

    /** The names of the tasks and calls that run in the process, each name once. */
    static List<String> running(LocalProcess process) {
        return process.reports().census((_, phase) -> phase == HostCensus.Phase.RUNNING, SEEN).seen().stream()
                .flatMap(seen ->
                        seen.task().push.work() instanceof EncodedWork work ? Stream.of(work.name()) : Stream.empty())
                .distinct()
                .sorted()
                .toList();
    }

    /** The labels of these actors, as {@code Counter actor hits}. */
    static List<String> labels(List<ActorId> actors, LocalProcess process) {
        return actors.stream()
                .map(id -> process.actors().spec(id).map(ActorNames::label).orElseGet(id::toString))
                .toList();
    }

    private static String named(List<String> names) {
        if (names.isEmpty()) return "";
        String first = names.stream().limit(NAMED).collect(Collectors.joining(", "));
        return " (" + first + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "") + ")";
    }
}
