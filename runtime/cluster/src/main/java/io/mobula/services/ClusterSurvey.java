package io.mobula.services;

import io.mobula.attach.client.StatusAnswers;
import io.mobula.attach.client.StatusAnswers.Report;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.NodeStatus;
import io.mobula.cli.job.Target;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import io.mobula.report.ClusterStatus;
import io.mobula.report.ClusterUse;
import io.mobula.report.EndedTasks;
import io.mobula.report.NodeUse;
import io.mobula.report.TaskPosition;
import io.mobula.report.TaskRow;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The answers of all nodes and executors about their load, from one connection to each.
 *
 * @param answers by process; those that did not answer are absent
 * @param listing empty if the control log cannot be read
 */
record ClusterSurvey(
        UUID cluster, ClusterView view, Map<ProcessId, Answer> answers, Optional<DirectoryListing> listing) {
    private static final WatchAsk OPEN_TASKS =
            new WatchAsk.Tasks(WatchAsk.Filter.NONE, WatchAsk.Scope.OPEN, TaskPosition.START, 0);

    record Answer(NodeStatus status, WatchAnswer.Usage usage, WatchAnswer.Tasks openTasks) {}

    static ClusterSurvey ask(Target target) {
        var listing = CompletableFuture.supplyAsync(() -> StatusService.listing(target), Thread::startVirtualThread);
        EachNode all = EachNode.of(target);
        var answers = new HashMap<ProcessId, Answer>();
        all.each((_, client) -> new Answer(
                        client.status(),
                        client.ask(new WatchAsk.Usage(), Duration.ZERO, WatchAnswer.Usage.class),
                        client.ask(OPEN_TASKS, Duration.ZERO, WatchAnswer.Tasks.class)))
                .given()
                .forEach(answer -> answers.put(answer.node().process(), answer.value()));
        return new ClusterSurvey(all.entry().cluster(), all.entry().view(), answers, listing.join());
    }

    ClusterUse use() {
        List<Report> reports = view.processes().stream().map(this::report).toList();
        int count = view.nodes().size();
        ClusterStatus status = StatusService.status(
                new StatusAnswers(cluster, view, reports.subList(0, count), reports.subList(count, reports.size())),
                listing);
        var nodes = new ArrayList<NodeUse>();
        for (int i = 0; i < count; i++)
            nodes.add(node(view.nodes().get(i), status.nodes().get(i)));
        var openTasks = new EnumMap<TaskRow.State, Long>(TaskRow.State.class);
        var silent = new TreeSet<String>();
        for (Answer answer : answers.values()) {
            answer.openTasks.counts().forEach(tasks -> openTasks.merge(tasks.state(), tasks.count(), Long::sum));
            silent.addAll(answer.openTasks.silent());
        }
        for (NodeUse node : nodes) if (node.load().isEmpty()) silent.add(node.name());
        long actorsAlive = listing.stream()
                .flatMap(known -> known.actors().stream())
                .filter(actor -> actor.state() instanceof ActorRecord.Alive)
                .count();
        return new ClusterUse(status, nodes, openTasks, actorsAlive, List.copyOf(silent), byProject(nodes));
    }

    private Map<String, Map<String, Double>> byProject(List<NodeUse> nodes) {
        var projects = new HashMap<String, String>(); // by job
        listing.ifPresent(known -> known.jobs()
                .forEach(job -> projects.put(
                        job.driver().toString(), job.jobShare().project().text())));
        var used = new TreeMap<String, Map<String, Double>>();
        for (NodeUse node : nodes)
            for (NodeUse.Holder holder : node.holders()) {
                if (!projects.containsKey(holder.job())) continue;
                Map<String, Double> sums = used.computeIfAbsent(projects.get(holder.job()), _ -> new TreeMap<>());
                holder.resources().forEach((resource, amount) -> sums.merge(resource, amount, Double::sum));
            }
        return used;
    }

    private Report report(ClusterView.Node process) {
        Answer answer = answers.get(process.process());
        return answer == null
                ? new Report.NotAnswering(process, "no answer")
                : new Report.Answered(process, answer.status);
    }

    private NodeUse node(ClusterView.Node node, ClusterStatus.Node status) {
        var jobs = new LinkedHashMap<ProcessId, Optional<String>>(); // by process
        jobs.put(node.process(), Optional.empty());
        for (ClusterView.Executor executor : view.executors())
            if (executor.process().node().equals(node.process()))
                jobs.put(executor.process(), Optional.of(executor.job().toString()));
        List<ProcessId> answered =
                jobs.keySet().stream().filter(answers::containsKey).toList();
        List<Answer> own = answered.stream().map(answers::get).toList();
        List<NodeUse.Holder> holders = ResourceHolders.on(
                node.process(), own.stream().map(answer -> answer.usage.users()).toList(), listing);
        long objects = own.stream()
                .mapToLong(answer -> answer.status.figures().stored().objects())
                .sum();
        return new NodeUse(
                node.name(),
                node.process().toString(),
                node.address(),
                status.control(),
                node.capacity().amounts().stream()
                        .map(Demand.Amount::resource)
                        .filter(Selector::isSelector)
                        .map(Selector::text)
                        .toList(),
                ResourceHolders.use(node.capacity(), holders),
                Optional.ofNullable(answers.get(node.process()))
                        .flatMap(answer -> answer.usage.machine())
                        .map(machine -> new NodeUse.Load(status, objects, machine)),
                answered.stream()
                        .map(id -> answers.get(id).usage.process().ofJob(jobs.get(id)))
                        .toList(),
                holders,
                answered.size() == jobs.size()
                        ? own.stream().map(answer -> answer.usage.ended()).reduce(EndedTasks::plus)
                        : Optional.empty());
    }
}
