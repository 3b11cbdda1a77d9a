package io.mobula.controlapi.cluster;

import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ExplainSource;
import io.mobula.cli.job.Explanations;
import io.mobula.cli.job.Target;
import io.mobula.cli.watch.TraceFile;
import io.mobula.cli.watch.WatchSource.Found;
import io.mobula.cli.watch.WatchSource.Query;
import io.mobula.cli.watch.WatchSource.TaskPage;
import io.mobula.cli.watch.WatchSource.Trace;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Paging;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.progress.JobFigures;
import io.mobula.controlapi.progress.ProgressView;
import io.mobula.report.ObjectRow;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists and explains the work in a cluster: tasks, actors, objects and placement groups. */
public record WorkOperations(ClusterReads reads) implements Operations {
    private record Task(
            String id,
            String name,
            TaskRow.State state,
            int attempt,
            Optional<String> job,
            Optional<String> node,
            Optional<String> actor,
            Optional<Long> durationMillis,
            Optional<Instant> ended,
            Optional<String> error,
            Optional<String> place) {
        static Task of(TaskRow row) {
            return new Task(
                    row.id(),
                    row.name(),
                    row.state(),
                    row.attempt(),
                    Texts.unlessEmpty(row.job()),
                    Texts.unlessEmpty(row.node()),
                    row.actor(),
                    row.millis(),
                    row.endedEpochMillis().map(Instant::ofEpochMilli),
                    row.error(),
                    row.place());
        }
    }

    private record TaskGroup(Optional<String> job, String name, long total, Map<TaskRow.State, Long> counts) {
        /** @param rows those of one job and name */
        static TaskGroup of(List<TaskCount> rows) {
            var counts = new EnumMap<TaskRow.State, Long>(TaskRow.State.class);
            for (TaskCount row : rows) counts.merge(row.state(), row.count(), Long::sum);
            return new TaskGroup(
                    Texts.unlessEmpty(rows.getFirst().job()),
                    rows.getFirst().name(),
                    rows.stream().mapToLong(TaskCount::count).sum(),
                    counts);
        }
    }

    private record StoredObject(String id, long sizeBytes, String kind, String node, String owner, int readers) {
        static StoredObject of(ObjectRow row) {
            return new StoredObject(row.id(), row.bytes(), row.kind(), row.node(), row.owner(), row.readers());
        }
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "listTasks", this::tasks,
                "countTasks", this::taskCounts,
                "getJobProgress", this::progress,
                "listActors", this::actors,
                "listObjects", this::objects,
                "listPlacementGroups", this::groups,
                "explain", this::explain,
                "downloadTimeline", _ -> timeline());
    }

    private Query taskQuery(ApiRequest request, int limit) {
        Query all = reads.query(request, limit);
        return request.query("includeInternal").map(Boolean::parseBoolean).orElse(true) ? all : all.withoutInternal();
    }

    private Reply tasks(ApiRequest request) {
        Query query = taskQuery(request, request.paging().limit());
        TaskPosition after = request.paging()
                .cursor()
                .map(cursor -> TaskPosition.ofCursor(cursor).orElseThrow(Paging::foreignCursor))
                .orElse(TaskPosition.START);
        TaskPage page = reads.shared(target -> reads.watch().tasks(target, query, after), "tasks", query, after);
        Found<TaskRow> found = page.found();
        return Reply.json(new GatheredPage<>(
                found.rows().stream().map(Task::of).toList(),
                found.total(),
                page.next().map(TaskPosition::cursor),
                found.silent()));
    }

    private Reply taskCounts(ApiRequest request) {
        Query query = taskQuery(request, 0);
        Found<TaskCount> found = reads.shared(target -> counts(target, query), "task counts", query);
        List<TaskGroup> groups =
                found.rows().stream()
                        .collect(Collectors.groupingBy(row -> List.of(row.job(), row.name())))
                        .values()
                        .stream()
                        .map(TaskGroup::of)
                        .sorted(Comparator.comparingLong(TaskGroup::total)
                                .reversed()
                                .thenComparing(TaskGroup::name)
                                .thenComparing(group -> group.job().orElse("")))
                        .toList();
        return Reply.json(GatheredPage.of(Page.of(groups, request.paging()), found.silent()));
    }

    /** The nodes list only their latest attempts, and no task that never ran. The reports on a job count each task once. */
    private Found<TaskCount> counts(Target target, Query query) {
        Found<TaskCount> listed = reads.watch().taskCounts(target, query);
        if (query.job().isEmpty()) return listed;
        String job = query.job().get();
        List<TaskCount> ended =
                JobFigures.of(reads.watch().job(target, job, 0).nodes()).endedTasks(job);
        if (ended.isEmpty()) return listed;
        var ofProgram = new Query(query.node(), query.job(), query.state(), query.name(), query.limit(), false);
        Set<String> reported = (query.includesInternal() ? reads.watch().taskCounts(target, ofProgram) : listed)
                .rows().stream().map(TaskCount::name).collect(Collectors.toSet());
        List<TaskCount> rows = Stream.concat(
                        listed.rows().stream().filter(row -> !row.state().hasEnded() || !reported.contains(row.name())),
                        ended.stream()
                                .filter(row -> row.name().contains(query.name().orElse(""))))
                .toList();
        return new Found<>(rows, rows.size(), listed.silent());
    }

    private Reply progress(ApiRequest request) {
        String word = request.path("id");
        String driver =
                word.startsWith("driver-") ? word : reads.job(word).driver().orElse(word);
        int bars = request.query("bars").map(Boolean::parseBoolean).orElse(true) ? ProgressView.BARS : 0;
        return Reply.json(reads.shared(
                target -> ProgressView.of(reads.watch().job(target, driver, bars)), "progress", driver, bars));
    }

    private Reply actors(ApiRequest request) {
        Query query = reads.query(request, Integer.MAX_VALUE);
        Optional<Boolean> internal = request.query("internal").map(Boolean::parseBoolean);
        List<Actor> matching = reads.actors().stream()
                .filter(query::matches)
                .filter(actor -> internal.isEmpty() || internal.get() == InternalActors.contains(actor))
                .toList();
        return Reply.json(Page.of(matching, request.paging()));
    }

    private Reply objects(ApiRequest request) {
        Query query = reads.query(request, GatheredPage.rowsFor(request.paging()));
        Found<ObjectRow> found = reads.shared(target -> reads.watch().objects(target, query), "objects", query);
        return Reply.json(GatheredPage.of(found, request.paging(), StoredObject::of));
    }

    private Reply groups(ApiRequest request) {
        Query query = reads.query(request, Integer.MAX_VALUE);
        var found = reads.shared(target -> reads.watch().groups(target, query), "groups", query);
        return Reply.json(Page.of(found.rows(), request.paging()));
    }

    private Reply explain(ApiRequest request) {
        String word = request.query("subject").orElseThrow();
        ExplainSource source = reads.backend().services().explain().get();
        var found = reads.shared(
                target -> Explanations.of(
                        word, target, source, () -> reads.jobService().jobs(target)),
                "explain",
                word);
        return Reply.json(Page.of(found, request.paging()));
    }

    private Reply timeline() {
        Trace trace = reads.shared(target -> reads.watch().trace(target), "timeline");
        return Reply.download("timeline.json", "application/json", body -> TraceFile.write(trace, body));
    }
}
