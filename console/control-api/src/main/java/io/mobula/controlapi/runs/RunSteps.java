package io.mobula.controlapi.runs;

import io.mobula.api.spi.Journal;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Streams;
import io.mobula.run.view.RunView;
import io.mobula.run.view.StepLog;
import io.mobula.run.view.StepView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The steps of one run. Each call reads only the records that are new. Thread safety: any thread. */
final class RunSteps {
    /** Of a larger run, the steps that ended first are only counted. */
    static final int MOST_STEPS = 200_000;

    /** The value that a wait carries from round to round is never larger. */
    private static final int MAX_CARRIED_BYTES = 4 << 10;

    private final RunStore store;
    private final String id;
    private final int mostSteps;

    private final List<RunCommand.Restart> restarts = new ArrayList<>();
    private long commandsVersion = Journal.ABSENT;
    private long commandsRead;
    private Events events;
    private StepView.@Nullable OfRun facts;
    private @Nullable StepSnapshot snapshot;
    private volatile int size;

    RunSteps(RunStore store, String id, int mostSteps) {
        this.store = store;
        this.id = id;
        this.mostSteps = mostSteps;
        this.events = new Events();
    }

    /** The number of steps in memory. */
    int size() {
        return size;
    }

    synchronized StepSnapshot current(RunView run) {
        try {
            readRestarts();
            readEvents();
        } catch (RuntimeException halfRead) {
            restarts.clear();
            commandsVersion = Journal.ABSENT;
            commandsRead = 0;
            startAgain();
            throw halfRead;
        }
        size = events.steps.size();
        // Equal facts stay one object, so that each entry compares them at once.
        var current = new StepView.OfRun(run, restarts.size());
        StepView.OfRun known = current.equals(facts) ? facts : current;
        if (snapshot == null || !known.equals(facts)) snapshot = events.snapshot(known);
        facts = known;
        return snapshot;
    }

    private void readRestarts() {
        long version = store.journal().version(Streams.COMMANDS.of(id));
        if (version == commandsVersion) return;
        for (RunCommand command : store.commands(id, commandsRead)) {
            commandsRead++;
            if (!(command instanceof RunCommand.Restart restart)) continue;
            restarts.add(restart);
            startAgain();
        }
        commandsVersion = version;
    }

    private void startAgain() {
        events = new Events();
        snapshot = null;
    }

    private void readEvents() {
        long version = store.journal().version(Streams.EVENTS.of(id));
        if (version == events.version) return;
        snapshot = null;
        if (events.records > 0 && !events.readMore()) startAgain();
        if (events.records == 0) events.readAll();
        events.version = version;
    }

    /** A step with its row, which is made again only when the step or its run has changed. */
    private static final class Entry {
        final IndexedStep step;
        private StepView.@Nullable OfRun facts;
        private Optional<Row> row = Optional.empty();

        Entry(IndexedStep step) {
            this.step = step;
        }

        Optional<Row> row(StepView.OfRun current) {
            if (!Objects.equals(current, facts))
                row = StepView.of(step.history(), current).map(view -> new Row(step, view));
            facts = current;
            return row;
        }
    }

    /** The sum of the events so far. */
    private final class Events {
        /** In the order of their first attempts. */
        final Map<String, Entry> steps = new LinkedHashMap<>();
        /** The steps that a retry of the run has discarded, and that have not begun again. */
        final Set<String> discarded = new HashSet<>();

        final Map<String, String> names = new HashMap<>();
        final Map<String, Integer> itemsOfMaps = new HashMap<>();
        final Map<String, RunEvent.Rounds> loops = new HashMap<>();
        final Map<String, Map<StepView.State, Integer>> omitted = new LinkedHashMap<>();
        final BitSet logRecords = new BitSet();

        long version = Journal.ABSENT;
        int records;
        boolean usesArtifacts;
        boolean usesAssets;
        int omitAt = mostSteps;
        /** The latest record with events, and its hash. If that has changed, the log was replaced by a shorter one. */
        int anchor;

        int anchorHash;

        void readAll() {
            var history = new RunHistory();
            store.journal()
                    .read(
                            Streams.EVENTS.of(id),
                            0,
                            EventBatch.class,
                            batch -> add(batch, restarts.isEmpty() ? null : history));
            if (restarts.isEmpty()) return;
            history.discard(restarts);
            for (String path : steps.keySet()) if (history.take(path).isEmpty()) discarded.add(path);
        }

        /** Returns false if the log was replaced. */
        boolean readMore() {
            String stream = Streams.EVENTS.of(id);
            int from = anchor;
            List<EventBatch> page = store.journal().page(stream, from, EventBatch.class);
            if (page.isEmpty() || page.getFirst().hashCode() != anchorHash) return false;
            for (int i = records - from; i < page.size(); i++) add(page.get(i), null);
            store.journal().read(stream, records, EventBatch.class, batch -> add(batch, null));
            return true;
        }

        private void add(EventBatch batch, @Nullable RunHistory history) {
            batch.events().forEach(event -> {
                add(event);
                if (history != null) history.add(IndexedStep.withoutValues(event, event.path()));
            });
            if (records == 0 || !batch.events().isEmpty()) {
                anchor = records;
                anchorHash = batch.hashCode();
            }
            records++;
            if (steps.size() > omitAt) omitOldest();
        }

        private void add(RunEvent event) {
            String path = event.path();
            if (!logRecords.get(records) && StepLog.of(event).isPresent()) logRecords.set(records);
            usesArtifacts |= event instanceof RunEvent.Used;
            usesAssets = usesAssets
                    || (event instanceof RunEvent.Began entry
                            && TaskAssets.versionsIn(entry).isPresent());
            Entry known = steps.get(path);
            if (event instanceof RunEvent.Items items) {
                itemsOfMaps.put(path, items.count());
            } else if (event instanceof RunEvent.Rounds rounds) {
                if (omitted.isEmpty() && rounds.carried().sizeBytes() <= MAX_CARRIED_BYTES) loops.put(path, rounds);
            } else if (event instanceof RunEvent.Began began && known == null) {
                boolean isPool = began.step().kind() == StepKind.POOL;
                String name = StepPaths.label(isPool ? StepPaths.owner(path) : path);
                steps.put(path, new Entry(IndexedStep.of(names.computeIfAbsent(name, _ -> name), began, records)));
            } else if (known != null) {
                if (event instanceof RunEvent.Began began && began.attempt() == 1) {
                    steps.remove(path);
                    discarded.remove(path);
                }
                steps.put(path, new Entry(known.step.after(event, records)));
            }
        }

        private void omitOldest() {
            int batch = Math.max(1, mostSteps / 10);
            for (var all = steps.values().iterator(); all.hasNext() && steps.size() > mostSteps - batch; ) {
                IndexedStep step = all.next().step;
                if (!step.history().hasEnded()) continue;
                all.remove();
                if (discarded.remove(step.path())) continue;
                StepView.endState(step.history())
                        .ifPresent(
                                state -> omitted.computeIfAbsent(step.name(), _ -> new EnumMap<>(StepView.State.class))
                                        .merge(state, 1, Integer::sum));
            }
            omitAt = Math.max(mostSteps, steps.size() + batch);
        }

        private Map<String, String> signalNotes(List<Row> rows) {
            var notes = new HashMap<String, String>();
            for (Row row : rows) {
                if (!row.awaitsSignal()) continue;
                String step = row.step().path();
                for (String path : List.of(StepPaths.signalType(step), StepPaths.signalQuestion(step))) {
                    Entry note = steps.get(path);
                    if (note != null)
                        notes.put(path, note.step.history().began().step().detail());
                }
            }
            return notes;
        }

        private Map<String, StepSnapshot.Loop> loopsWithStarts() {
            var all = new HashMap<String, StepSnapshot.Loop>();
            loops.forEach((path, rounds) -> all.put(
                    path,
                    new StepSnapshot.Loop(
                            rounds,
                            Optional.ofNullable(steps.get(StepPaths.firstValue(path)))
                                    .map(first -> first.step.history().began()))));
            return all;
        }

        StepSnapshot snapshot(StepView.OfRun facts) {
            var rows = new ArrayList<Row>(steps.size());
            var earlier = new ArrayList<IndexedStep>();
            steps.forEach((path, entry) -> {
                if (discarded.contains(path)) earlier.add(entry.step);
                else entry.row(facts).ifPresent(rows::add);
            });
            var counted = new LinkedHashMap<String, Map<StepView.State, Integer>>();
            omitted.forEach((name, states) -> counted.put(name, new EnumMap<>(states)));
            var items = new HashMap<String, Integer>();
            itemsOfMaps.forEach((path, count) -> items.merge(StepPaths.label(path), count, Integer::sum));
            return new StepSnapshot(
                    facts,
                    rows,
                    earlier,
                    counted,
                    items,
                    loopsWithStarts(),
                    signalNotes(rows),
                    (BitSet) logRecords.clone(),
                    records,
                    usesArtifacts,
                    usesAssets);
        }
    }
}
