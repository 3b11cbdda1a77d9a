package io.mobula.train;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Outcome;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.spi.NodeSockets;
import io.mobula.run.host.StepRelay;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkTexts;
import io.mobula.train.WorkerActor.RankPosition;
import io.mobula.train.collective.Endpoint;
import io.mobula.train.collective.Token;
import io.mobula.train.core.Failure;
import io.mobula.train.core.TrainEvent;
import io.mobula.train.group.ComparedState;
import io.mobula.train.group.GroupRoom;
import io.mobula.train.group.GroupRoom.MissingNodes;
import io.mobula.train.group.Hosts;
import io.mobula.train.group.RefCallbacks;
import io.mobula.train.group.TrainSettings;
import io.mobula.train.progress.TimeShares;
import io.mobula.train.saved.RunCheckpoints;
import io.mobula.workflow.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of a training run, with its placement group, its workers and their mailbox. It carries out the effects of
 * the {@link io.mobula.train.core.TrainMachine}, and reports what happens as events.
 *
 * <p>Thread safety: only the thread that called {@code fit}.
 *
 * @param <R> the type of the result of a rank
 */
final class Attempt<R extends @Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(Attempt.class);
    /** The time that ranks have to say where they are. */
    private static final Duration WHEREABOUTS = Duration.ofSeconds(2);
    /** The number of random characters in the names of actors. */
    private static final int DRAWN = 8;

    private final Mobula mobula;
    private final String run;
    private final int number;
    /**
     * The start of the names of this attempt's actors. It has a random part, because several runs with the same name
     * may run at the same time.
     */
    private final String label;

    private final TrainSettings settings;
    private final Consumer<TrainEvent> events;
    private final RefCallbacks callbacks;
    private final GroupRoom room;
    private final Optional<StepRelay> relay;
    private final List<ActorHandle<WorkerActor>> workers = new ArrayList<>();
    private final SortedMap<Integer, Endpoint> endpoints = new TreeMap<>();
    /** The reports of the current step, by rank. */
    private final SortedMap<Integer, RankReport> reports = new TreeMap<>();
    /**
     * Refs to the checkpoint that the loops continue from. They are held until the attempt ends, because a worker may
     * read them at any time.
     */
    private final List<ObjectRef<byte[]>> startedFrom = new ArrayList<>();

    private final SortedMap<Integer, R> values = new TreeMap<>();
    private final SortedMap<Integer, MobulaException> errors = new TreeMap<>();
    private @Nullable PlacementGroup group;
    /** In the order of the ranks. Those of one node follow each other, as PyTorch expects. */
    private List<PlacementGroup.Bundle> bundles = List.of();
    /** The names of the nodes at the time of the reservation: a bundle whose node has died no longer has one. */
    private List<String> nodes = List.of();

    private @Nullable ActorHandle<Mailbox> mailbox;
    /** The call to the mailbox that waits for new reports. */
    private @Nullable ObjectRef<List<RankReport>> taking;

    /** Detects deadlocks between the ranks; set when the loops start. */
    private @Nullable DeadlockCheck calls;

    Attempt(Mobula mobula, String run, int number, TrainSettings settings, Consumer<TrainEvent> events) {
        this.mobula = mobula;
        this.run = run;
        this.number = number;
        this.label = "train " + run + " " + UUID.randomUUID().toString().substring(0, DRAWN) + " attempt " + number;
        this.settings = settings;
        this.events = events;
        this.callbacks = new RefCallbacks(mobula);
        this.room = new GroupRoom(mobula, run, settings);
        this.relay = StepRelay.open(mobula);
    }

    /** Waits for the next event of this attempt, but no longer than {@code atMost}, and reports it. */
    void await(Duration atMost) {
        callbacks.await(atMost);
        DeadlockCheck check = calls;
        if (check == null) return;
        boolean someWait = !reports.isEmpty() && reports.size() < workers.size();
        check.uneven(someWait ? reports.firstEntry().getValue().step() : 0, System.nanoTime())
                .ifPresent(text -> events.accept(new TrainEvent.CallsUneven(number, text)));
    }

    /**
     * Reserves the resources. If a later attempt no longer fits into the cluster, a node was lost and may come back, so
     * this method waits for it until the start timeout. So does a step of a run, which may be the restart after such a
     * loss.
     */
    void reserve() {
        boolean mayComeBack = number > 1 || StepContext.find().isPresent();
        try {
            group = room.reserve(mayComeBack ? MissingNodes.AWAIT : MissingNodes.FAIL);
            Map<String, List<PlacementGroup.Bundle>> byNode = new LinkedHashMap<>();
            for (PlacementGroup.Bundle bundle : placed().bundles())
                byNode.computeIfAbsent(bundle.node(), _ -> new ArrayList<>()).add(bundle);
            bundles = byNode.values().stream().flatMap(List::stream).toList();
            nodes = byNode.entrySet().stream()
                    .flatMap(node -> node.getValue().stream().map(_ -> node.getKey()))
                    .toList();
            events.accept(new TrainEvent.GroupReserved(number, nodes.size()));
        } catch (PlacementException e) {
            events.accept(new TrainEvent.GroupRefused(number, FailureClassifier.ofPlacement(e, number)));
        }
    }

    void startWorkers(ActorBuilder actors) {
        Token token = Token.random();
        boolean oneNode = nodes.stream().distinct().count() == 1;
        for (int rank = 0; rank < bundles.size(); rank++) {
            PlacementGroup.Bundle bundle = bundles.get(rank);
            String node = nodes.get(rank);
            String host = oneNode ? Hosts.LOOPBACK : Hosts.of(node, mobula.cluster());
            ActorHandle<WorkerActor> worker = actors.name(label + " rank " + rank)
                    .resources(settings.each())
                    .in(bundle)
                    .concurrencyGroup(WorkerActor.CONTROL, 2)
                    .start(() -> new WorkerActor(node, host, token, NodeSockets.of(Mobula.current())));
            workers.add(worker);
            int self = rank;
            callbacks.on(worker.call(WorkerActor::endpoint), outcome -> started(self, node, outcome));
        }
        // Beside a rank, so that the group depends on no further node.
        mailbox = mobula.actor()
                .name(label + " mailbox")
                .cpus(0)
                .in(bundles.getFirst())
                .start(Mailbox::new);
    }

    private void started(int rank, String node, Outcome<Endpoint> outcome) {
        switch (outcome) {
            case Outcome.Success<Endpoint>(Endpoint endpoint) -> {
                endpoints.put(rank, endpoint);
                events.accept(new TrainEvent.WorkerReady(number, rank, node));
            }
            case Outcome.Failure<Endpoint>(MobulaException error) -> failed(rank, error);
        }
    }

    void runLoops(RunCheckpoints.Saved from, TrainLoop<? extends R> loop, Optional<WorkTexts> watched) {
        List<Endpoint> all = List.copyOf(endpoints.values());
        var layout = new RankLayout(
                run,
                number,
                settings.retry().times(),
                nodes,
                all.stream().map(Endpoint::host).toList());
        SortedMap<Integer, ObjectRef<byte[]>> parts = new TreeMap<>();
        from.parts().forEach((rank, bytes) -> parts.put(rank, mobula.put(bytes)));
        startedFrom.addAll(parts.values());
        for (int rank = 0; rank < workers.size(); rank++) {
            // A rank without a value of its own gets that of rank 0.
            Optional<ObjectRef<byte[]>> part = Optional.ofNullable(parts.getOrDefault(rank, parts.get(0)));
            var assignment = new Assignment(
                    layout,
                    rank,
                    all,
                    new Assignment.From(from.step(), part),
                    settings.format(),
                    settings.scope(),
                    new Assignment.Limits(
                            settings.limits().start(), settings.limits().hang()),
                    reports(),
                    settings.each(),
                    watched);
            int self = rank;
            ObjectRef<R> end = relay.isEmpty()
                    ? workers.get(rank).call(worker -> worker.run(assignment, loop))
                    : runInStep(assignment, loop, relay.get().sender());
            callbacks.on(end, outcome -> ended(self, outcome));
        }
        calls = new DeadlockCheck(callbacks, names(), this::askPositions);
        takeReports();
    }

    /** The log of the step gets the output of the rank. */
    private ObjectRef<R> runInStep(Assignment assignment, TrainLoop<? extends R> loop, StepRelay.Sender step) {
        return workers.get(assignment.rank())
                .call(worker -> step.<R>call("rank " + assignment.rank(), () -> worker.run(assignment, loop)));
    }

    private void ended(int rank, Outcome<R> outcome) {
        switch (outcome) {
            case Outcome.Success<R>(R value) -> {
                values.put(rank, value);
                events.accept(new TrainEvent.WorkerEnded(number, rank));
            }
            case Outcome.Failure<R>(MobulaException error) -> failed(rank, error);
        }
    }

    private void failed(int rank, MobulaException error) {
        boolean first = errors.isEmpty();
        errors.put(rank, error);
        Failure failure = FailureClassifier.ofRank(rank, name(rank), error, settings.retry());
        if (first && failure.kind() == Failure.Kind.LATE) {
            String text = hang().text(settings.limits().hang()).orElse(failure.text());
            failure = new Failure(failure.kind(), failure.rank(), text, failure.remedy());
        }
        events.accept(new TrainEvent.WorkerFailed(number, rank, failure));
    }

    private void takeReports() {
        ObjectRef<List<RankReport>> next = reports().callAsync(Mailbox::take);
        taking = next;
        callbacks.on(next, outcome -> {
            switch (outcome) {
                case Outcome.Success<List<RankReport>>(List<RankReport> taken) -> {
                    taken.forEach(this::reported);
                    next.release(); // the reports hold refs to the checkpoints
                    takeReports();
                }
                // No event is needed: rank 0 is lost with the mailbox, and the reports of the others fail.
                case Outcome.Failure<List<RankReport>>(MobulaException error) ->
                    LOG.debug(
                            "Training run {} can no longer receive reports from its workers: {}",
                            run,
                            error.getMessage());
            }
        });
    }

    private void reported(RankReport report) {
        reports.put(report.rank(), report);
        Optional<Integer> differing = rankWithOtherState();
        if (differing.isPresent()) {
            events.accept(new TrainEvent.WorkerFailed(
                    number, report.rank(), Failure.programError(ComparedState.loss(differing.get()))));
            return;
        }
        var content = report.value().isPresent() ? TrainEvent.Content.CHECKPOINT : TrainEvent.Content.METRICS;
        events.accept(new TrainEvent.Reported(number, report.rank(), report.step(), content));
    }

    /** Compares the checkpoints of the current step, once all ranks have reported it. */
    private Optional<Integer> rankWithOtherState() {
        if (reports.size() < workers.size()) return Optional.empty();
        OptionalLong kept = reports.firstEntry().getValue().checksum();
        return reports.values().stream()
                .filter(other -> kept.isPresent()
                        && other.checksum().isPresent()
                        && !other.checksum().equals(kept))
                .map(RankReport::rank)
                .findFirst();
    }

    /** The metrics of all ranks for the step that they have just completed. */
    Report report(long step) {
        return new Report(
                step, reports.values().stream().map(RankReport::metrics).toList());
    }

    /** For each data set, the rows of each rank in the current step. Empty unless all ranks read equally many data sets. */
    List<List<Long>> rows() {
        List<List<Long>> ofRanks =
                reports.values().stream().map(RankReport::rows).toList();
        if (ofRanks.stream().map(List::size).distinct().count() != 1) return List.of();
        return IntStream.range(0, ofRanks.getFirst().size())
                .mapToObj(set -> ofRanks.stream().map(rows -> rows.get(set)).toList())
                .toList();
    }

    /** Whether the loops have shown that they can continue from the checkpoint of the current step. */
    boolean mayMove() {
        return reports.values().stream().anyMatch(RankReport::mayMove);
    }

    /** How each rank has spent its time before the current report. */
    Stream<TimeShares> times() {
        return reports.values().stream().map(RankReport::time);
    }

    /** Fetches the encoded checkpoints of the current step, by rank. */
    SortedMap<Integer, byte[]> fetch() {
        SortedMap<Integer, byte[]> parts = new TreeMap<>();
        reports.forEach((rank, report) -> report.value().ifPresent(value -> {
            parts.put(rank, value.get(settings.limits().hang()));
            value.release();
        }));
        return parts;
    }

    /** Fetches the files that the ranks have seen since the last call. */
    List<SeenFiles> takeSeen() {
        return reports().call(Mailbox::takeSeen).get(settings.limits().hang());
    }

    void release(long step) {
        reports.clear();
        // If the mailbox has died with rank 0, that rank's end reports the failure.
        var _ = reports().run(box -> box.release(step));
    }

    /** Ends the loops, whatever they wait for. */
    void abort(String why) {
        for (int rank = 0; rank < workers.size(); rank++) {
            if (values.containsKey(rank) || errors.containsKey(rank)) continue;
            ActorHandle<WorkerActor> worker = workers.get(rank);
            quietly(() -> worker.withGroup(WorkerActor.CONTROL).run(actor -> actor.abort(why)));
        }
        ActorHandle<Mailbox> box = mailbox;
        if (box != null) quietly(() -> box.run(mail -> mail.abort(why)));
    }

    /** Asks all ranks where they are, and uses the answers that come within two seconds. */
    HangReport hang() {
        SortedMap<Integer, ObjectRef<RankPosition>> asked = askPositions();
        List<ObjectRef<RankPosition>> answered =
                mobula.await(asked.values(), asked.size(), WHEREABOUTS).ready();
        SortedMap<Integer, RankPosition> answers = new TreeMap<>();
        asked.forEach((rank, ref) -> {
            if (answered.contains(ref) && ref.outcome() instanceof Outcome.Success<RankPosition>(RankPosition where))
                answers.put(rank, where);
        });
        return new HangReport(names(), answers);
    }

    private SortedMap<Integer, ObjectRef<RankPosition>> askPositions() {
        SortedMap<Integer, ObjectRef<RankPosition>> asked = new TreeMap<>();
        for (int rank = 0; rank < workers.size(); rank++) {
            ActorHandle<WorkerActor> worker = workers.get(rank);
            int self = rank;
            quietly(() -> asked.put(self, worker.withGroup(WorkerActor.CONTROL).call(WorkerActor::rankPosition)));
        }
        return asked;
    }

    List<String> names() {
        List<String> names = new ArrayList<>();
        for (int rank = 0; rank < workers.size(); rank++) names.add(name(rank));
        return names;
    }

    private String name(int rank) {
        return "rank " + rank + " (" + nodes.get(rank) + ")";
    }

    /** The names of the nodes, in the order of the ranks. */
    List<String> nodes() {
        return nodes;
    }

    /** Kills all actors that are left and releases the resources. */
    void dispose() {
        ObjectRef<List<RankReport>> waits = taking;
        if (waits != null) waits.cancel();
        workers.forEach(worker -> quietly(worker::kill));
        ActorHandle<Mailbox> box = mailbox;
        if (box != null) quietly(box::kill);
        PlacementGroup held = group;
        if (held != null) held.close();
        relay.ifPresent(StepRelay::close);
    }

    /** Sends a message to an actor, and ignores the failure if the actor has already ended. */
    private void quietly(Runnable message) {
        try {
            message.run();
        } catch (ActorException e) {
            LOG.debug("Training run {}: {}", run, e.getMessage());
        }
    }

    /** The results of the ranks, in their order. Complete once the run has ended. */
    List<R> values() {
        return new ArrayList<>(values.values());
    }

    /** The exceptions of the ranks, as the loops threw them. */
    SortedMap<Integer, Throwable> causes() {
        SortedMap<Integer, Throwable> causes = new TreeMap<>();
        errors.forEach((rank, error) -> causes.put(rank, FailureClassifier.causeOf(error)));
        return causes;
    }

    private PlacementGroup placed() {
        PlacementGroup held = group;
        if (held == null) throw new IllegalStateException("Attempt " + number + " of " + run + " has no group");
        return held;
    }

    private ActorHandle<Mailbox> reports() {
        ActorHandle<Mailbox> box = mailbox;
        if (box == null) throw new IllegalStateException("Attempt " + number + " of " + run + " has no mailbox");
        return box;
    }
}
