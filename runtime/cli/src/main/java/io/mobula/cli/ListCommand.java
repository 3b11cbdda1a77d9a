package io.mobula.cli;

import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ActorsReport;
import io.mobula.cli.job.JobChoice;
import io.mobula.cli.job.JobList;
import io.mobula.cli.job.JobsReport;
import io.mobula.cli.job.Target;
import io.mobula.cli.watch.ListKind;
import io.mobula.cli.watch.ListKind.Filter;
import io.mobula.cli.watch.WatchReport;
import io.mobula.cli.watch.WatchSource.Found;
import io.mobula.cli.watch.WatchSource.Query;
import io.mobula.report.ClusterStatus;
import io.mobula.report.Job;
import io.mobula.report.TaskPosition;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List the tasks, actors, objects, nodes, jobs or placement groups of a cluster.",
            "",
            "`tasks` are the tasks that run or wait, and the latest that ended on each node. `objects` are the"
                    + " objects in the nodes' object stores, the largest first."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula list tasks --state running",
            "  mobula list tasks --job driver-7 --name fit --limit 1000",
            "  mobula list objects --node node-2 --json",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer, the table is partial or the node is unknown, 2 wrong usage."
        })
final class ListCommand extends ProjectTargetedCommand {
    @Parameters(paramLabel = "WHAT", description = "One of: tasks, actors, objects, nodes, jobs, placement-groups.")
    private String word;

    @Option(
            names = "--job",
            paramLabel = "JOB",
            description = "Only entries of this job: the id of its driver, or the id or name of a submitted job.")
    private Optional<String> job = Optional.empty();

    @Option(names = "--node", paramLabel = "NODE", description = "Only entries on the node with this name.")
    private Optional<String> node = Optional.empty();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = "Only entries in this state, written as in the STATE column.")
    private Optional<String> state = Optional.empty();

    @Option(names = "--name", paramLabel = "TEXT", description = "Only entries whose name contains this text.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "Largest number of entries, 1 to 10000. Default: 100.")
    private int limit = 100;

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        ListKind kind = kind();
        Target target = cluster.target();
        var query = new Query(
                node,
                job.map(text -> JobChoice.driver(() -> services.jobs().get().jobs(target), text)),
                state.map(text -> text.toUpperCase(Locale.ROOT)),
                name,
                limit);
        var report = new WatchReport(console, ZoneId.systemDefault());
        Found<?> listed = switch (kind) {
            case TASKS ->
                show(
                        ask(() -> services.watch()
                                .get()
                                .tasks(target, query, TaskPosition.START)
                                .found()),
                        report::tasks);
            case OBJECTS -> show(ask(() -> services.watch().get().objects(target, query)), report::objects);
            case PLACEMENT_GROUPS -> show(ask(() -> services.watch().get().groups(target, query)), report::groups);
            case ACTORS -> actors(services.actors().get().actors(target), query, report);
            case JOBS ->
                jobs(PartialLists.ask(() -> services.jobs().get().jobs(target), JobList::silent), query, report);
            case NODES -> nodes(services.status().get().status(target), query, report);
        };
        List<String> silent = listed.silent().stream().distinct().toList(); // several processes of a node have its name
        if (!silent.isEmpty())
            console.failure("No answer from %s: %s entries are missing."
                    .formatted(String.join(", ", silent), silent.size() == 1 ? "its" : "their"));
        if (!json) waits(kind, target, query);
        // Jobs and actors may name a node that has left, and a script may list nodes until one has joined.
        if (node.isPresent() && warnIfUnknown(node.get(), target) && listed.total() == 0 && kind != ListKind.NODES)
            return Main.FAILED;
        return PartialLists.exitCode(silent, json);
    }

    private static <T> Found<T> ask(Supplier<Found<T>> question) throws InterruptedException {
        return PartialLists.ask(question, Found::silent);
    }

    /** Returns whether the node is unknown. */
    private boolean warnIfUnknown(String wanted, Target target) {
        List<String> names = services.status().get().status(target).nodes().stream()
                .map(ClusterStatus.Node::name)
                .toList();
        if (names.contains(wanted)) return false;
        console.failure("The cluster has no node %s. Its nodes are %s.".formatted(wanted, String.join(", ", names)));
        return true;
    }

    /** Prints below a table which of its entries wait for free resources, in the same words as {@code mobula status}. */
    private void waits(ListKind kind, Target target, Query query) {
        switch (kind) {
            case TASKS, ACTORS, PLACEMENT_GROUPS -> {
                List<ClusterStatus.Wait> waits = services.status().get().status(target).waits().stream()
                        .filter(wait -> fits(query.job(), wait.job()))
                        .toList();
                StatusReport.waits(waits, console);
            }
            case OBJECTS, JOBS, NODES -> {}
        }
    }

    private ListKind kind() {
        try {
            ListKind kind = ListKind.parse(word);
            Map.of(Filter.JOB, job, Filter.NODE, node, Filter.STATE, state, Filter.NAME, name)
                    .forEach((filter, value) -> refuseUnless(value.isEmpty() || kind.has(filter), kind, filter));
            if (state.isPresent() && !kind.states().contains(state.get().toUpperCase(Locale.ROOT)))
                throw new IllegalArgumentException("%s is not a state of %s. The states are %s."
                        .formatted(state.get(), kind.word(), String.join(", ", kind.states())));
            if (limit < 1 || limit > 10_000)
                throw new IllegalArgumentException("--limit " + limit + " is out of range. Pass 1 to 10000.");
            return kind;
        } catch (IllegalArgumentException misused) {
            throw new ParameterException(spec.commandLine(), misused.getMessage(), misused);
        }
    }

    private static void refuseUnless(boolean fits, ListKind kind, Filter filter) {
        if (!fits)
            throw new IllegalArgumentException("%s cannot filter a list of %s. Possible filters: %s."
                    .formatted(filter.option(), kind.word(), kind.options()));
    }

    /** Prints the entries, and returns them. */
    private <T> Found<T> show(Found<T> found, Consumer<Found<T>> table) {
        if (json) printJson(found);
        else table.accept(found);
        return found;
    }

    private Found<?> actors(List<Actor> all, Query query, WatchReport report) {
        List<Actor> matching = all.stream().filter(query::matches).toList();
        List<Actor> shown = matching.stream().limit(limit).toList();
        return show(new Found<>(shown, matching.size(), List.of()), found -> {
            ActorsReport.print(shown, ActorsReport.Which.ALL, console);
            report.more(shown.size(), matching.size(), ListKind.ACTORS);
        });
    }

    private Found<?> jobs(JobList list, Query query, WatchReport report) {
        List<Job> matching = list.jobs().stream().filter(query::matches).toList();
        List<Job> shown = matching.stream().limit(limit).toList();
        return show(new Found<>(shown, matching.size(), list.silent()), found -> {
            new JobsReport(Instant.now(), ZoneId.systemDefault())
                    .print(new JobList(shown, list.nodes(), list.silent()), JobsReport.Which.ALL, console);
            report.more(shown.size(), matching.size(), ListKind.JOBS);
        });
    }

    private Found<?> nodes(ClusterStatus status, Query query, WatchReport report) {
        List<ClusterStatus.Node> matching = status.nodes().stream()
                .filter(each -> fits(query.node(), each.name()))
                .toList();
        List<ClusterStatus.Node> shown = matching.stream().limit(limit).toList();
        return show(new Found<>(shown, matching.size(), List.of()), found -> {
            console.line("");
            StatusReport.nodes(shown).print(console);
            report.more(shown.size(), matching.size(), ListKind.NODES);
            console.line("");
        });
    }

    private static boolean fits(Optional<String> wanted, String value) {
        return wanted.isEmpty() || wanted.get().equals(value);
    }
}
