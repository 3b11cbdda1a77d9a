package io.mobula.run.exec;

import io.mobula.api.Retry;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.core.Request;
import io.mobula.run.host.Hosts;
import io.mobula.run.host.OffNodeBody;
import io.mobula.run.host.Result;
import io.mobula.run.host.StepBody;
import io.mobula.run.host.StepReports;
import io.mobula.run.host.Work;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/** A step whose body runs on a host, from its first attempt to its last. */
public final class TaskStep {
    private static final Retry DEFAULT_RETRY = Retry.times(3);
    /**
     * The limit on attempts that are lost while their bodies run. A step that was lost with this many processes
     * probably ends them itself.
     */
    private static final int MOST_RUNNING_LOSSES = 10;
    /**
     * The limit on all lost attempts, including those that probably only waited. One of them may have ended its process
     * at once.
     */
    private static final int MOST_LOSSES = 100;

    /** A body with the identity by which a replay recognises its step. */
    public record Call(TaskCode code, RunEvent.Step identity) {
        public static Call of(Scope scope, TaskCode code) {
            return new Call(
                    code, new RunEvent.Step(StepKind.TASK, code.hash(), "", 0, Optional.of(code.digests(scope))));
        }
    }

    private final Scope scope;
    private final LiveRun run;
    private final RunEvent.Step identity;
    private final Policy policy;
    private final TaskCode.Saved code;
    private final AssetInputs inputs;
    private final AssetOutputs outputs;
    private final TaskPlaces places;
    private final TaskReads reads;
    private final TaskCache cache;
    private final boolean runsOffNode;

    private TaskStep(
            Scope scope,
            RunEvent.Step identity,
            Policy policy,
            TaskCode code,
            Optional<Map<String, String>> recordedInputs) {
        this.inputs = new AssetInputs(scope, policy.assets(), recordedInputs);
        this.outputs = new AssetOutputs(scope, policy.assets(), inputs);
        this.scope = scope;
        this.run = scope.run;
        this.identity = identity;
        this.policy = policy;
        this.runsOffNode = code.runsOffNode();
        this.code = code.save(scope, scope.effectId(identity));
        this.places = new TaskPlaces(scope, policy.assets(), inputs);
        this.reads = new TaskReads(scope, policy.assets(), code);
        this.cache = new TaskCache(
                scope,
                this.code,
                outputs,
                places,
                reads,
                new CacheFacts(scope, new Call(code, identity), inputs, outputs, places));
    }

    /**
     * Runs a task step, or returns its recorded result.
     *
     * @param undo makes the body that takes the task back, from the task's result
     */
    public static Value run(
            Scope scope, String path, Policy policy, TaskCode code, Optional<Function<Value, TaskCode>> undo) {
        return run(scope, path, policy, Call.of(scope, code), undo);
    }

    /** Runs a task step whose identity is known already. */
    public static Value run(
            Scope scope, String path, Policy policy, Call call, Optional<Function<Value, TaskCode>> undo) {
        TaskCode code = call.code();
        RunEvent.Step identity = call.identity();
        Scope own = scope.at(path).with(policy.tasks());
        if (undo.isPresent()) own.options = own.options.withoutCache(); // a cached result might have been undone
        if (policy.assets().check().isPresent() || !code.isCacheable()) own.options = own.options.withoutCache();
        Optional<StepHistory> notRepeated = AtMostOnce.findProtected(own);
        Optional<StepHistory> current = own.recorded(path, identity, Optional.of(code));
        Optional<Map<String, String>> recordedInputs = AssetInputs.takeEntries(own, policy.assets());
        if (StepMarks.endTask(own, identity, current)) {
            own.earlierWork().addUnknown();
            return StepMarks.placeholder(path);
        }
        Optional<StepHistory> recorded =
                current.or(() -> notRepeated.map(earlier -> AtMostOnce.endAsBefore(own, earlier, identity)));
        // The effect of a copied step belongs to the other run. A replay must still reach an undo that is recorded.
        boolean isUndoable = undo.isPresent()
                && (current.filter(step -> step.began().generation() < scope.run.firstOwnGeneration)
                                .isEmpty()
                        || scope.run.history.has(StepPaths.undo(path)));
        Function<Scope, Value> attempts = guarded -> {
            Value result = run(guarded, identity, policy, code, recorded, recordedInputs);
            undo.filter(_ -> isUndoable)
                    .ifPresent(body -> scope.undos.add(failed -> undo(
                            failed,
                            StepPaths.undo(path),
                            body.apply(result),
                            () -> AssetOutputs.markUndone(own, policy.assets()))));
            return result;
        };
        // After a retry of the run, a finished task has no guards left, and must not wait for its pool again.
        boolean finished = recorded.filter(StepHistory::hasEnded).isPresent() && !scope.run.history.has(path);
        return finished ? attempts.apply(own) : Guards.around(own, policy, attempts);
    }

    /** @param beforeBody runs first, because an undo that fails may have removed a part of the data too */
    private static void undo(Scope failed, String path, TaskCode code, Runnable beforeBody) {
        var identity =
                new RunEvent.Step(StepKind.UNDO, code.hash(), failed.path(), 0, Optional.of(code.digests(failed)));
        Optional<StepHistory> recorded = failed.recorded(path, identity, Optional.of(code));
        // Tasks that ran side by side are undone in another order each time, so a dry run passes an unfinished undo.
        if (failed.run.replay.isDry() && recorded.filter(StepHistory::hasEnded).isEmpty()) {
            if (recorded.isEmpty()) failed.run.replay.add(path);
            return;
        }
        if (recorded.isEmpty()
                && failed.lookAhead == null
                && !failed.run.hooks().isDryRun()) beforeBody.run();
        var _ = run(failed.at(path), identity, Policy.NONE, code, recorded, Optional.empty());
    }

    private static Value run(
            Scope scope,
            RunEvent.Step identity,
            Policy policy,
            TaskCode code,
            Optional<StepHistory> recorded,
            Optional<Map<String, String>> recordedInputs) {
        scope.run.idReaders.check(scope, identity, recorded);
        Optional<StepSearch> search = scope.run.hooks().search();
        if (search.isPresent() && recorded.isPresent())
            search.get().offer(scope, recorded.get(), policy.assets(), code, recordedInputs.orElse(Map.of()));
        if (recorded.filter(StepHistory::hasEnded).isPresent()) {
            scope.earlierWork().addTask(scope, recorded.get());
            return result(scope, recorded.get(), identity, code, true);
        }
        int repeats = recorded.map(step -> step.began().step().repeats())
                .orElseGet(() -> scope.run.history.repeats(scope.path()));
        Optional<PreviewNotes> preview = scope.run.hooks().preview();
        if (preview.isPresent()) preview.get().noteTask(scope, identity.withRepeats(repeats), code);
        if (scope.lookAhead != null) {
            if (recorded.isEmpty()) {
                var _ = scope.begin(scope.path(), identity);
            }
            return scope.run.replay.standIns.result(scope, code);
        }
        if (recorded.isEmpty() && !scope.await(scope.run.unpaused())) scope.checkNotCancelled(scope.path());
        if (recorded.isPresent() && scope.run.hooks().isDryRun()) scope.stop();
        Optional<String> missing = code.missingInput();
        if (missing.isPresent()) {
            scope.run.writer.append(
                    scope.begin(scope.path(), identity.withRepeats(repeats)).began());
            throw scope.fail(new Failure(scope.path(), Failure.Reason.THREW, missing.get()));
        }
        var task = new TaskStep(scope, identity.withRepeats(repeats), policy, code, recordedInputs);
        StepHistory step = recorded.or(() -> preview.flatMap(task::previewHit))
                .orElseGet(() -> task.inTurn(false, task::firstAttempt));
        while (!step.hasEnded()) step = step.isOpen() ? task.adopt(step) : task.retry(step);
        scope.earlierWork().addTask(scope, step);
        if (scope.producer.isInGraphWithReuse()) scope.run.assets.reads.add(step);
        return result(scope, step, identity, code, false);
    }

    private static Value result(
            Scope scope, StepHistory ended, RunEvent.Step identity, TaskCode code, boolean isRecorded) {
        scope.run.replay.order.checkResult(scope, ended, identity, code, isRecorded);
        return Scope.result(ended);
    }

    /** The end that the task would get from its cache. A dry run passes the task with it. */
    private Optional<StepHistory> previewHit(PreviewNotes notes) {
        String path = scope.path();
        scope.checkNotCancelled(path);
        if (scope.options.cache().isEmpty() || identity.repeats() > 0 || scope.places.isPresent())
            return Optional.empty();
        if (places.resolve().isPresent()) return Optional.empty();
        lookAtInputs();
        Optional<TaskCache.Hit> hit = cache.find();
        if (hit.isEmpty()) {
            notes.noteMiss(path, cache.whyMissed());
            return Optional.empty();
        }
        notes.noteHit(path, hit.get().reads().unseen());
        run.replay.add(path);
        scope.follow(run.generation);
        return Optional.of(StepHistory.of(new RunEvent.Began(path, identity, run.generation, 1, run.now()))
                .after(cachedEnd(hit.get().value(), hit.get().reads())));
    }

    private void lookAtInputs() {
        reads.beforeAttempt();
        cache.makeKey();
    }

    private RunEvent.Succeeded cachedEnd(Value value, StepReads used) {
        return new RunEvent.Succeeded(scope.path(), value, true, run.now(), Optional.of(used));
    }

    private StepHistory inTurn(boolean hasBegun, Supplier<StepHistory> attempt) {
        LocationWrites writes = places.writes();
        if (writes.locations().isEmpty()) return attempt.get();
        return writes.inTurn(hasBegun, () -> {
            StepHistory step = attempt.get();
            if (step.hasSucceeded()) writes.noteComplete();
            return step;
        });
    }

    private StepHistory firstAttempt() {
        StepHistory step = scope.begin(scope.path(), identity);
        resolveInputs(step);
        lookAtInputs();
        Optional<TaskCache.Hit> cached = identity.repeats() == 0 ? cache.find() : Optional.empty();
        if (cached.isEmpty() && identity.repeats() == 0)
            return cache.findShared()
                    .map(entry -> reuse(step, entry))
                    .orElseGet(() -> launch(step.after(step.began().withCacheMiss(cache.whyMissed()))));
        if (cached.isEmpty()) return launch(step);
        var hit = cachedEnd(cached.get().value(), cached.get().reads());
        var events = new ArrayList<RunEvent>(List.of(step.began()));
        events.addAll(cache.takeWarnings());
        events.add(hit);
        events.addAll(cached.get().events());
        run.writer.append(events.toArray(RunEvent[]::new));
        return step.after(hit);
    }

    /** Ends the step with a result from another journal, and records its versions in this one. */
    private StepHistory reuse(StepHistory step, SharedCache.Entry entry) {
        run.writer.append(step.began());
        cache.takeWarnings().forEach(run.writer::append);
        for (ArtifactUse use : entry.result().artifacts()) run.writer.append(new RunEvent.Used(scope.path(), use));
        var reports = new HashMap<String, VersionReport>();
        entry.versions().forEach(made -> reports.put(made.asset(), made.report()));
        var hit = cachedEnd(entry.result().value(), reads.ofHit(entry.result().reads()));
        return step.after(outputs.record(step.began(), hit, new StepReports(reports, false), entry.key())
                .end());
    }

    private StepHistory retry(StepHistory step) {
        long dueMillis = ((RunEvent.Failed) step.last()).retryAtMillis().orElseThrow();
        CompletableFuture<Boolean> timer = run.services.timers().at(dueMillis);
        run.retryPauses.add(scope.path(), step.began().attempt(), timer);
        if (!scope.awaitTimer(timer) || !scope.await(run.unpaused())) throw scope.fail(Failure.cancelled(scope.path()));
        return inTurn(false, () -> nextAttempt(step));
    }

    private StepHistory nextAttempt(StepHistory step) {
        if (scope.cancellation.isCancelled()) throw scope.fail(Failure.cancelled(scope.path()));
        StepHistory next = step.after(new RunEvent.Began(
                        scope.path(), identity, run.generation, step.began().attempt() + 1, run.now())
                .withCacheMiss(step.began().cacheMiss()));
        resolveInputs(next);
        lookAtInputs();
        return launch(next);
    }

    /** Finds the versions of the assets that the attempt reads. Fails the step if it may not read them. */
    private void resolveInputs(StepHistory attempt) {
        Optional<Failure> refusal = places.resolve();
        if (refusal.isEmpty()) return;
        run.writer.append(attempt.began(), failure(refusal.get(), Optional.empty()));
        throw new StepFailure(refusal.get());
    }

    private StepHistory launch(StepHistory step) {
        LocationWrites writes = places.writes();
        if (!scope.join(run.writer.commit(step.began().writing(writes.locations())))) throw new RunStopped();
        writes.noteBegin();
        cache.takeWarnings().forEach(run.writer::append);
        String label = run.identity.workflow() + "/" + StepPaths.label(scope.path());
        Demand demand = run.hooks().demand(scope.path(), demandOnNode());
        StepBody body = run.hooks().body(scope.path(), code.method(), places.around(code.body()));
        var work = new Work(
                label,
                runsOffNode ? new OffNodeBody(body, scope.options.amounts()) : body,
                scope.program,
                demand,
                policy.timeout(),
                run.trace.map(trace -> trace.forHost(step.began())),
                inputs.partitions(),
                reads.need());
        var request = new Request<>(
                run.attempt(step), label, demand, scope.options.atMostOnce(), scope.options.stopsAfterFailure(), work);
        var progress = new Progress(step);
        return awaitEnd(step, progress, run.submit(request, progress, scope.cancellation));
    }

    private StepHistory adopt(StepHistory step) {
        var progress = new Progress(step);
        CompletableFuture<Result> pending = run.services.hosts().adopt(run.attempt(step), demandOnNode(), progress);
        return inTurn(true, () -> awaitEnd(step, progress, pending));
    }

    private Demand demandOnNode() {
        return runsOffNode ? OffNodeBody.demandOnNode(scope.options.demand()) : scope.options.demand();
    }

    private StepHistory awaitEnd(StepHistory begun, Progress progress, CompletableFuture<Result> pending) {
        AttemptId attempt = run.attempt(begun);
        run.hooks().pending(pending);
        Result result =
                scope.cancellation.listening(() -> run.cancel(attempt, scope.cancellation), () -> scope.join(pending));
        StepHistory step = progress.step;
        progress.printed(result.output());
        result.usage()
                .ifPresent(used -> run.writer.append(new RunEvent.Usage(
                        scope.path(), scope.options.demand().amounts(), used.cpuMillis(), used.allocatedBytes())));
        for (ArtifactUse use : result.artifacts()) run.writer.append(new RunEvent.Used(scope.path(), use));
        RunEvent end = switch (result.ending()) {
            case Ending.Succeeded(Value value) ->
                new RunEvent.Succeeded(
                        scope.path(), value, false, run.now(), Optional.of(reads.afterAttempt(result.reads())));
            case Ending.Failed(Failure failure, var _) ->
                failure.reason() == Failure.Reason.LOST ? lost(step, failure) : failed(step, failure);
        };
        Optional<String> key = end instanceof RunEvent.Succeeded success
                ? cache.keyOf(new StepCache.Entry(success.value(), result.artifacts()))
                : Optional.empty();
        AssetOutputs.Recorded recorded =
                outputs.record(step.began(), end, outputs.judge(result.assets(), result.artifacts()), key.orElse(""));
        if (key.isPresent() && recorded.end() instanceof RunEvent.Succeeded success)
            cache.put(key.get(), new StepCache.Entry(success.value(), result.artifacts(), success.reads()));
        CompletableFuture<Boolean> settled = end instanceof RunEvent.Failed && scope.options.stopsAfterFailure()
                ? recorded.written().thenCombine(Reactions.ofThisThread(), (written, _) -> written)
                : recorded.written();
        var _ = settled.thenAccept(written -> {
            if (written) run.recorded(attempt);
        });
        return step.after(recorded.end());
    }

    private RunEvent failed(StepHistory step, Failure failure) {
        Retry rule = policy.retry().orElse(scope.options.atMostOnce() ? Retry.none() : DEFAULT_RETRY);
        Duration elapsed = Duration.ofMillis(run.now() - step.firstMillis());
        int failures = step.began().attempt() - step.losses().all();
        long limit = 1L + rule.times() + step.losses().all();
        if (rule.times() > 0 && limit < Integer.MAX_VALUE)
            run.writer.append(new RunEvent.AttemptLimit(scope.path(), (int) limit));
        return failure(
                failure,
                Retries.pause(
                        rule,
                        failure,
                        failures,
                        elapsed,
                        ThreadLocalRandom.current().nextDouble()));
    }

    private RunEvent lost(StepHistory step, Failure loss) {
        // An at-most-once attempt cannot run before its node is recorded.
        boolean mayHaveRun = !step.node().isEmpty() || loss.isOfLostChild();
        if (scope.options.atMostOnce() && mayHaveRun) {
            String why =
                    "its process has ended while it ran, and it may run at most once. Find out whether it had its effect";
            return failure(new Failure(scope.path(), Failure.Reason.UNKNOWN, why), Optional.empty());
        }
        StepHistory.Losses losses = step.losses().with(loss, mayHaveRun);
        if (losses.all() < MOST_LOSSES && losses.running() < MOST_RUNNING_LOSSES)
            return failure(loss, Optional.of(Duration.ZERO));
        String why = losses.all() + " processes have ended while they had the step. "
                + (loss.isOfLostChild() ? "The last one: " + loss.message() : "`mobula events` says why they ended");
        return failure(new Failure(scope.path(), Failure.Reason.LOST, why), Optional.empty());
    }

    private RunEvent failure(Failure failure, Optional<Duration> pause) {
        long nowMillis = run.now();
        OptionalLong retryAt = pause.stream()
                .map(run.hooks()::retryPause)
                .mapToLong(time -> nowMillis + time.toMillis())
                .findFirst();
        return new RunEvent.Failed(scope.path(), failure, retryAt, nowMillis);
    }

    /** Records the node and the output of one attempt. */
    private final class Progress implements Hosts.Observer {
        volatile StepHistory step;
        private CompletableFuture<Boolean> written = CompletableFuture.completedFuture(true);

        Progress(StepHistory step) {
            this.step = step;
        }

        @Override
        public CompletableFuture<Boolean> running(String node) {
            StepHistory before = step;
            if (node.equals(before.node())) return written;
            var event = new RunEvent.Running(scope.path(), node, run.now());
            step = before.after(event);
            written = run.writer.commit(event);
            return written;
        }

        @Override
        public void printed(String text) {
            if (!text.isEmpty())
                run.writer.append(new RunEvent.Printed(scope.path(), text, OptionalLong.of(run.now())));
        }
    }
}
