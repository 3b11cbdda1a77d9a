package io.mobula.services;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.client.StatusAnswers;
import io.mobula.attach.client.StatusAnswers.Report;
import io.mobula.attach.client.StatusClient;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.NodeStatus;
import io.mobula.cli.StatusSource;
import io.mobula.cli.job.Target;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.report.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Carries out {@code mobula status}. */
public final class StatusService implements StatusSource {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public ClusterStatus status(Target target) {
        var answers = StatusClient.status(NodeChoice.of(target), Accesses.of(target), TIMEOUT);
        return status(answers, listing(target));
    }

    /** Empty if the control log cannot be read at present. The rest of the status can. */
    static Optional<DirectoryListing> listing(Target target) {
        try {
            return Optional.of(WatchService.directory(target));
        } catch (ConnectionException withoutLog) {
            return Optional.empty();
        }
    }

    static ClusterStatus status(StatusAnswers answers, Optional<DirectoryListing> listing) {
        var nodes = new ArrayList<ClusterStatus.Node>();
        var drivers = new ArrayList<ClusterStatus.Driver>();
        var faults = new ArrayList<ClusterStatus.Fault>();
        for (Report report : answers.nodes()) {
            switch (report) {
                case Report.Answered(ClusterView.Node node, NodeStatus status) -> {
                    nodes.add(node(node, status, figures(answers, node)));
                    for (NodeStatus.HomeDriver driver : status.drivers()) drivers.add(driver(driver, node));
                    for (String fault : status.faults()) faults.add(new ClusterStatus.Fault(node.name(), fault));
                }
                case Report.NotAnswering(ClusterView.Node node, String _) -> nodes.add(silent(node));
            }
        }
        return new ClusterStatus(
                answers.cluster().toString(), nodes, drivers, waits(answers, listing), brokenLinks(answers), faults);
    }

    private static List<ClusterStatus.BrokenLink> brokenLinks(StatusAnswers answers) {
        var living = new HashMap<ProcessId, ClusterView.Node>();
        answers.view().processes().forEach(process -> living.put(process.process(), process));
        Function<ProcessId, String> names =
                id -> living.containsKey(id.node()) ? living.get(id.node()).name() : id.toString();
        return Stream.concat(answers.nodes().stream(), answers.executors().stream())
                .flatMap(report -> report instanceof Report.Answered answered
                        ? answered.status().brokenPairs().stream()
                        : Stream.empty())
                .filter(pair -> living.containsKey(pair.to()))
                .map(pair -> new ClusterStatus.BrokenLink(
                        names.apply(pair.from()),
                        names.apply(pair.to()),
                        pair.controlAddress().orElse(living.get(pair.to()).address()),
                        pair.through().map(names).orElse("")))
                .distinct()
                .toList();
    }

    private static List<ClusterStatus.Wait> waits(StatusAnswers answers, Optional<DirectoryListing> listing) {
        var waits = new ArrayList<ClusterStatus.Wait>();
        for (Report report : answers.nodes())
            if (report instanceof Report.Answered(var _, NodeStatus status))
                for (NodeStatus.HomeDriver driver : status.drivers())
                    for (String text : driver.waits())
                        waits.add(new ClusterStatus.Wait(driver.process().toString(), driver.name(), text));
        listing.map(StatusService::ofLingeringJobs).ifPresent(waits::addAll);
        return waits;
    }

    private static List<ClusterStatus.Wait> ofLingeringJobs(DirectoryListing listing) {
        return new DirectoryExplainer(listing.view(), listing.actors(), listing.groups(), listing.jobs())
                .waitsOfLingering().stream()
                        .map(wait ->
                                new ClusterStatus.Wait(wait.job().toString(), name(listing, wait.job()), wait.text()))
                        .toList();
    }

    private static String name(DirectoryListing listing, ProcessId job) {
        return listing.jobs().stream()
                .filter(each -> each.driver().equals(job))
                .map(ListedJob::name)
                .findFirst()
                .orElse(job.toString());
    }

    /** The figures of the node's executors. */
    private static List<NodeStatus.Figures> figures(StatusAnswers answers, ClusterView.Node node) {
        var figures = new ArrayList<NodeStatus.Figures>();
        for (Report report : answers.executors())
            if (report instanceof Report.Answered(var executor, var status)
                    && executor.process().node().equals(node.process())) figures.add(status.figures());
        return figures;
    }

    /** A node's figures, including those of its executors. */
    private static ClusterStatus.Node node(
            ClusterView.Node node, NodeStatus status, List<NodeStatus.Figures> executors) {
        NodeStatus.Figures figures = executors.stream().reduce(status.figures(), NodeStatus.Figures::with);
        return new ClusterStatus.Node(
                node.name(),
                node.process().number(),
                node.process().incarnation(),
                node.address(),
                status.keepsLog(),
                figures.cpus().used(),
                figures.cpus().total(),
                figures.stored().bytes(),
                figures.stored().capacityBytes(),
                figures.stored().spilledBytes(),
                figures.tasks().running(),
                figures.tasks().queued(),
                figures.uptime().toMillis(),
                figures.leaving().orElse(""),
                status.certificateEnd(),
                status.release(),
                status.gpus());
    }

    private static ClusterStatus.Node silent(ClusterView.Node node) {
        double cpus = node.capacity().units("cpu") / (double) Demand.UNIT;
        return new ClusterStatus.Node(
                node.name() + " (no answer)",
                node.process().number(),
                node.process().incarnation(),
                node.address(),
                node.control(),
                0,
                cpus,
                0,
                0,
                0,
                0,
                0,
                0,
                "",
                Optional.empty(),
                "",
                List.of());
    }

    private static ClusterStatus.Driver driver(NodeStatus.HomeDriver driver, ClusterView.Node home) {
        long connected =
                Math.max(0, Duration.between(driver.since(), Instant.now()).toMillis());
        return new ClusterStatus.Driver(
                driver.process().toString(),
                driver.name(),
                home.name(),
                connected,
                driver.project().text());
    }
}
