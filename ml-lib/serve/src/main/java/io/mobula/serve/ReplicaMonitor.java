package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.ActorDiedException;
import io.mobula.serve.monitor.RequestCounts;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.serve.util.Errors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Watches one replica for the controller: asks it for a report once a second, and tells the controller when the replica is ready, drained or lost. Runs in the controller's loop. */
final class ReplicaMonitor {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int MISSES_ALLOWED = 2;

    sealed interface Finding {
        /**
         * The replica works.
         *
         * @param processEnding whether its process is about to end and waits for the replica
         */
        record Answered(String replica, boolean processEnding) implements Finding {}

        /** The draining replica runs a request whose client still waits. */
        record Awaited(String replica) implements Finding {}

        record Drained(String replica) implements Finding {}

        /** The replica has run this many requests since its last report. */
        record Ran(String replica, long requests, long errors) implements Finding {}

        /** The replica has sent the durations of its requests. */
        record Counted(String replica, RequestCounts before, RequestCounts now) implements Finding {}

        /** The metric of the replica needs this many replicas. */
        record Measured(String replica, double neededReplicas) implements Finding {}

        /** The replica has died, or has failed its health check too often. */
        record Lost(String replica, Throwable error) implements Finding {}
    }

    private final String id;
    private final ActorHandle<Replica> handle;
    private final Executor loop;
    private final Consumer<Finding> findings;
    private boolean asking;
    private long askedNanos = System.nanoTime();
    private int misses;
    private boolean over;
    private Optional<TokenFigures> tokens = Optional.empty();

    /** False while a question is open, and once the replica has said that it is no language model. */
    private boolean asksForTokens = true;

    private Replica.@Nullable Report report;
    private @Nullable RequestCounts counts;
    private boolean counting;

    /** False while a question is open, and once the replica has said that it has no metric. */
    private boolean asksForMetric = true;

    /** Null until the replica drains. */
    private @Nullable Supplier<Optional<Duration>> streamLimit;

    ReplicaMonitor(String id, ActorHandle<Replica> handle, Executor loop, Consumer<Finding> findings) {
        this.id = id;
        this.handle = handle;
        this.loop = loop;
        this.findings = findings;
    }

    ActorHandle<Replica> handle() {
        return handle;
    }

    Optional<Replica.Report> report() {
        return Optional.ofNullable(report);
    }

    void tick(long nowNanos) {
        if (nowNanos - askedNanos >= EVERY_NANOS) ask();
    }

    /** Asks the replica for a report. The first report has no time limit, because it comes after the user's factory has run; {@code deployTimeout} limits that. */
    void ask() {
        if (asking || over) return;
        asking = true;
        askedNanos = System.nanoTime();
        ActorHandle<Replica> control = handle.withGroup(Starter.CONTROL);
        if (report != null) control = control.withTimeout(PATIENCE);
        if (streamLimit != null) askWhetherAwaited(control, streamLimit.get());
        CompletableFuture<Boolean> processEnding = control.call(Replica::isProcessEnding)
                .toCompletableFuture()
                .exceptionally(_ -> false); // a replica of an earlier release does not have this method
        var _ = control.call(Replica::report)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (answer, error) -> {
                            if (error != null) {
                                answered(null, error, false);
                                return;
                            }
                            var _ = processEnding.thenAcceptAsync(ending -> answered(answer, null, ending), loop);
                        },
                        loop);
    }

    /** A replica of an earlier release does not have this method, and so counts as not awaited. */
    private void askWhetherAwaited(ActorHandle<Replica> control, Optional<Duration> ofStreams) {
        var _ = control.call(replica -> replica.isAwaited(ofStreams))
                .toCompletableFuture()
                .thenAcceptAsync(
                        awaited -> {
                            if (awaited && !over) findings.accept(new Finding.Awaited(id));
                        },
                        loop);
    }

    private void answered(Replica.@Nullable Report answer, @Nullable Throwable error, boolean processEnding) {
        asking = false;
        if (over) return;
        if (answer != null) reportTraffic(answer.traffic());
        if (answer != null && answer.unhealthy().isEmpty()) {
            report = answer;
            misses = 0;
            if (asksForTokens) askForTokens();
            if (counts == null) count();
            findings.accept(new Finding.Answered(id, processEnding));
            if (asksForMetric && streamLimit == null) askForMetric();
            return;
        }
        Throwable why = error == null
                ? new IllegalStateException("unhealthy: " + (answer == null ? "" : answer.unhealthy()))
                : Errors.unwrapped(error);
        if (answer != null) report = answer;
        if (why instanceof ActorDiedException || ++misses > MISSES_ALLOWED) findings.accept(new Finding.Lost(id, why));
    }

    private void askForMetric() {
        asksForMetric = false;
        var _ = handle.withGroup(Starter.CONTROL)
                .withTimeout(PATIENCE)
                .call(Replica::neededReplicas)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (needed, error) -> {
                            asksForMetric = error != null || needed.isPresent();
                            if (error == null && !over)
                                needed.ifPresent(replicas -> findings.accept(new Finding.Measured(id, replicas)));
                        },
                        loop);
    }

    private void reportTraffic(ServeStatus.Traffic now) {
        ServeStatus.Traffic before = report == null ? ServeStatus.Traffic.NONE : report.traffic();
        if (now.requests() > before.requests())
            findings.accept(new Finding.Ran(id, now.requests() - before.requests(), now.errors() - before.errors()));
    }

    Optional<TokenFigures> tokens() {
        return tokens;
    }

    /** A replica of an earlier release does not have this method, so only a language model is asked again after a failure. */
    private void askForTokens() {
        asksForTokens = false;
        var _ = handle.withGroup(Starter.CONTROL)
                .call(Replica::tokenFigures)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (figures, error) -> {
                            if (error == null) tokens = figures;
                            asksForTokens = tokens.isPresent();
                        },
                        loop);
    }

    /** Asks a replica that has started for its counts. The first answer is only the base for later ones. */
    void count() {
        if (counting || over || report == null) return;
        counting = true;
        var _ = handle.withGroup(Starter.CONTROL)
                .withTimeout(PATIENCE)
                .call(Replica::counts)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (now, error) -> {
                            counting = false;
                            if (error != null || over) return;
                            if (counts != null) findings.accept(new Finding.Counted(id, counts, now));
                            counts = now;
                        },
                        loop);
    }

    /** @param ofStreams gives the time for which the replica waits for its streams; empty if it waits until they end */
    void drain(Supplier<Optional<Duration>> ofStreams) {
        streamLimit = ofStreams;
        count();
        var _ = handle.withGroup(Starter.CONTROL)
                .callAsync(Replica::drain)
                .toCompletableFuture()
                .whenCompleteAsync(
                        (_, error) -> {
                            if (over) return;
                            findings.accept(error == null ? new Finding.Drained(id) : new Finding.Lost(id, error));
                        },
                        loop);
    }

    void kill() {
        over = true;
        handle.kill();
    }
}
