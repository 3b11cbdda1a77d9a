package io.mobula.notification.lineage.exec;

import io.mobula.notification.lineage.exec.LineageEvent.Attempt;
import io.mobula.notification.lineage.exec.LineageEvent.Problem;
import io.mobula.notification.lineage.exec.LineageEvent.RunFacts;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Turns the log of one run and its changes in the feed into events. It uses no clock and no IO. */
final class RunEvents {
    private record Open(RunEvent.Began began, Map<String, String> inputs) {}

    private final RunFacts run;
    private final Map<String, Open> open = new LinkedHashMap<>();

    /** The entries about assets, by their paths. A step has a new entry only if its versions have changed. */
    private final Map<String, Map<String, String>> entries = new HashMap<>();

    private final Deque<RunFeed.Event> changes = new ArrayDeque<>();
    private final List<LineageEvent> made = new ArrayList<>();
    private int started;
    private int ended;
    private long lastEndMillis;

    RunEvents(RunFacts run, RunMark sent) {
        this.run = run;
        this.started = sent.started();
        this.ended = sent.ended();
        this.lastEndMillis = sent.lastEndMillis();
    }

    RunMark mark(long records, int lastHash) {
        return new RunMark(records, lastHash, started, ended, lastEndMillis);
    }

    /** Returns the events that were made since the last call. */
    List<LineageEvent> take() {
        List<LineageEvent> all = List.copyOf(made);
        made.clear();
        return all;
    }

    /** Notes a change in the feed. Its events are made after those of the steps before it. */
    void expect(RunFeed.Event change) {
        changes.add(change);
    }

    /** Makes the events of the noted changes. Call it at the end of the log. */
    void finish() {
        while (!changes.isEmpty()) apply(changes.remove());
    }

    /** Forgets the steps, because the log is read again from its beginning. */
    void restart() {
        open.clear();
        entries.clear();
    }

    /** Reads one record of the log. */
    void read(List<RunEvent> record) {
        // The entry of a cached step follows its end, in the same record.
        for (RunEvent event : record)
            if (event instanceof RunEvent.Began began)
                TaskAssets.versionsIn(began).ifPresent(versions -> entries.put(began.path(), versions));
        for (RunEvent event : record) {
            if (event instanceof RunEvent.Began began && began.step().kind().runsOnHost()) begin(began);
            else if (event instanceof RunEvent.Succeeded success) succeed(success);
            else if (event instanceof RunEvent.Failed failed) fail(failed);
        }
    }

    private void begin(RunEvent.Began began) {
        while (began.generation() > ended && !changes.isEmpty()) apply(changes.remove());
        if (began.generation() < ended) return;
        start(began.generation(), began.atMillis());
        var step = new Open(began, entries.getOrDefault(began.path() + TaskAssets.READ, Map.of()));
        Open earlier = open.put(began.path(), step);
        if (earlier != null) add(LineageEvent.Type.ABORT, began.atMillis(), earlier, Optional.empty());
        add(LineageEvent.Type.START, began.atMillis(), step, Optional.empty());
    }

    private void succeed(RunEvent.Succeeded success) {
        Open step = open.remove(success.path());
        Map<String, String> outputs = entries.remove(success.path() + TaskAssets.MADE);
        entries.remove(success.path() + TaskAssets.READ);
        if (step == null) return;
        var attempt = new Attempt(
                success.path(),
                step.began().attempt(),
                step.inputs(),
                Objects.requireNonNullElse(outputs, Map.of()),
                success.cached());
        made.add(new LineageEvent(
                LineageEvent.Type.COMPLETE,
                success.atMillis(),
                run,
                step.began().generation(),
                Optional.of(attempt),
                Optional.empty()));
    }

    private void fail(RunEvent.Failed failed) {
        Open step = open.remove(failed.path());
        if (step == null) return;
        Failure failure = failed.failure();
        var problem = new Problem(failure.message(), failure.thrown().stack());
        if (failure.reason() == Failure.Reason.CANCELLED)
            add(LineageEvent.Type.ABORT, failed.atMillis(), step, Optional.empty());
        else add(LineageEvent.Type.FAIL, failed.atMillis(), step, Optional.of(problem));
    }

    private void apply(RunFeed.Event change) {
        RunSummary summary = change.run();
        long at = summary.changedMillis();
        if (change.isDeletion()) {
            if (!summary.state().hasEnded() && started > ended) end(LineageEvent.Type.ABORT, at, Optional.empty());
        } else if (at > lastEndMillis) {
            switch (summary.state()) {
                case RUNNING -> start(ended, at);
                case SUCCEEDED -> end(LineageEvent.Type.COMPLETE, at, Optional.empty());
                case FAILED -> end(LineageEvent.Type.FAIL, at, Optional.of(new Problem(summary.note(), "")));
                case CANCELLED -> end(LineageEvent.Type.ABORT, at, Optional.empty());
                case PAUSED, CANCELLING -> {}
            }
        }
    }

    private void start(int generation, long atMillis) {
        if (generation < started) return;
        started = generation + 1;
        long at = generation == 0 ? run.identity().startedMillis() : atMillis;
        made.add(new LineageEvent(LineageEvent.Type.START, at, run, generation, Optional.empty(), Optional.empty()));
    }

    private void end(LineageEvent.Type type, long atMillis, Optional<Problem> problem) {
        start(ended, atMillis);
        for (Open step : List.copyOf(open.values())) {
            if (step.began().generation() > ended) continue;
            open.remove(step.began().path());
            add(LineageEvent.Type.ABORT, Math.max(atMillis, step.began().atMillis()), step, Optional.empty());
        }
        made.add(new LineageEvent(type, atMillis, run, ended++, Optional.empty(), problem));
        lastEndMillis = atMillis;
    }

    private void add(LineageEvent.Type type, long atMillis, Open step, Optional<Problem> problem) {
        RunEvent.Began began = step.began();
        var attempt = new Attempt(began.path(), began.attempt(), step.inputs(), Map.of(), false);
        made.add(new LineageEvent(type, atMillis, run, began.generation(), Optional.of(attempt), problem));
    }
}
