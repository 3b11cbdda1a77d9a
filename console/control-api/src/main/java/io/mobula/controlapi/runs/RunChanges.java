package io.mobula.controlapi.runs;

import io.mobula.api.spi.Journal;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.run.AttachedRuns;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Answers one long poll of a view: it says which runs have changed after a cursor (FEED-6). */
record RunChanges(RunReader reader) {
    private static final int MAX_CHANGES = 1_000;

    record RunJson(String id, String kind, String workflow, Optional<String> parent) {
        static RunJson of(RunSummary run) {
            return new RunJson(run.id(), RunLists.kind(run), run.identity().workflow(), AttachedRuns.parent(run));
        }
    }

    record Part(boolean all, Set<RunJson> runs, Set<String> progress, String next) {
        private static Part ofAll(Cursor next) {
            return new Part(true, Set.of(), Set.of(), next.text());
        }

        boolean hasChanges() {
            return all || !runs.isEmpty() || !progress.isEmpty();
        }
    }

    /** @param facts a hash of the {@link DerivedStates} and of the number of registrations, in hexadecimal digits */
    private record Cursor(long transaction, String facts) {
        static Cursor parse(String text) {
            int dash = text.indexOf('-');
            return new Cursor(Long.parseLong(text.substring(0, dash)), text.substring(dash + 1));
        }

        String text() {
            return transaction + "-" + facts;
        }
    }

    Part read(ApiRequest request) throws InterruptedException, ExecutionException {
        long endNanos = System.nanoTime() + request.millis("waitMillis").toNanos();
        Optional<Cursor> after = request.query("after").map(Cursor::parse);
        while (true) {
            DerivedStates derived = DerivedStates.read(reader);
            // The cursor is read before the changes, so a change between these reads is reported twice, and none is
            // lost.
            long present = new RunFeed(journal()).present();
            StreamChanges registrations =
                    since(Streams.WORKFLOW, after.map(Cursor::transaction).orElse(present));
            var next = new Cursor(present, Integer.toHexString(Objects.hash(derived.hash(), registrations.streams())));
            if (after.isEmpty()
                    || after.get().transaction() > present // it is of another journal
                    || !after.get().facts().equals(next.facts())
                    || !registrations.changed().isEmpty()) return Part.ofAll(next);
            Part part = read(after.get().transaction(), next);
            long leftNanos = endNanos - System.nanoTime();
            if (part.hasChanges() || leftNanos <= 0) return part;
            reader.awaitChange(present, folders(), derived.programs(), leftNanos);
            after = Optional.of(next);
        }
    }

    private Part read(long after, Cursor next) {
        var runs = new LinkedHashSet<RunJson>();
        for (RunFeed.Event event :
                new RunFeed(journal()).after(after, Optional.empty()).events()) runs.add(RunJson.of(event.run()));
        var progress = new LinkedHashSet<String>();
        for (Journal.Stream log : since(Streams.EVENTS, after).changed()) progress.add(Streams.lastPart(log));
        for (Journal.Stream log : since(Streams.PROGRESS, after).changed())
            if (reader.progressVersions().ofEntries(log) > after) progress.add(Streams.lastPart(log));
        if (folders().contains(Streams.COMMANDS))
            for (Journal.Stream log : since(Streams.COMMANDS, after).changed()) progress.add(Streams.lastPart(log));
        return runs.size() + progress.size() > MAX_CHANGES
                ? Part.ofAll(next)
                : new Part(false, runs, progress, next.text());
    }

    /** Embedded storage also watches commands, because the note of a stopped run shows its pending command. */
    private List<Streams> folders() {
        return reader.client().storage().isEmbedded()
                ? List.of(Streams.RUN, Streams.WORKFLOW, Streams.EVENTS, Streams.PROGRESS, Streams.COMMANDS)
                : List.of(Streams.RUN, Streams.WORKFLOW, Streams.EVENTS, Streams.PROGRESS);
    }

    private StreamChanges since(Streams folder, long transaction) {
        return StreamChanges.since(journal(), folder.of(), transaction);
    }

    private RecordJournal journal() {
        return reader.store().journal();
    }
}
