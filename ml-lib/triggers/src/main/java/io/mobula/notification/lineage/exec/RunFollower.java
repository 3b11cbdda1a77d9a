package io.mobula.notification.lineage.exec;

import io.mobula.run.RunClient;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads the log of one run as it grows, and gives the events that are not sent yet. Methods block. */
final class RunFollower {
    private final RecordJournal journal;
    private final String stream;
    private final RunEvents events;

    /** The number of records whose events were sent before. They are read again only to find the open steps. */
    private long sent;

    private long next;
    private int lastHash;

    /** @param position the transaction up to which the feed is sent */
    RunFollower(RunClient client, RecordJournal journal, RunSummary run, long position) {
        this.journal = journal;
        this.stream = Streams.EVENTS.of(run.id());
        RunMark mark = new LineageStore(journal).mark(run.id()).orElseGet(() -> firstMark(run.id(), position));
        this.events = new RunEvents(facts(client, run.identity()), mark);
        this.sent = mark.records();
        this.lastHash = mark.lastHash();
    }

    /** Generations that have ended before the target was set are not reported. */
    private RunMark firstMark(String run, long position) {
        List<RunFeed.Event> ends = new RunFeed(journal)
                .ends(run).stream().filter(end -> end.transaction() <= position).toList();
        long lastEndMillis = ends.isEmpty() ? 0 : ends.getLast().run().changedMillis();
        return new RunMark(0, 0, ends.size(), ends.size(), lastEndMillis);
    }

    private LineageEvent.RunFacts facts(RunClient client, RunSummary.Identity run) {
        Optional<RunCommand.Start> start = new RunFeed(journal).start(run.id());
        return new LineageEvent.RunFacts(
                run,
                start.map(RunCommand.Start::scheduledForMillis).orElse(run.startedMillis()),
                start.map(command ->
                        StoredCause.detailsOf(command, client.storage()).get("partition")));
    }

    void expect(RunFeed.Event change) {
        events.expect(change);
    }

    /** Adds the next events, at least until the list has this size. Returns whether it has reached the end of the log. */
    boolean read(List<LineageEvent> into, int enough) {
        restartIfReplaced();
        for (List<byte[]> page = journal.pageOfBytes(stream, next);
                !page.isEmpty();
                page = journal.pageOfBytes(stream, next)) {
            for (byte[] bytes : page) {
                var record = new ArrayList<RunEvent>();
                RecordCodec.read(bytes, EventBatch.class).events().forEach(record::add);
                events.read(record);
                List<LineageEvent> made = events.take();
                if (next++ < sent) continue;
                into.addAll(made);
                lastHash = Arrays.hashCode(bytes);
                if (into.size() >= enough) return false;
            }
        }
        events.finish();
        into.addAll(events.take());
        return true;
    }

    private void restartIfReplaced() {
        long known = Math.max(next, sent);
        if (known == 0) return;
        List<byte[]> page = journal.pageOfBytes(stream, known - 1);
        if (!page.isEmpty() && Arrays.hashCode(page.getFirst()) == lastHash) return;
        events.restart();
        next = 0;
        sent = 0;
    }

    RunMark mark() {
        return events.mark(Math.max(next, sent), lastHash);
    }
}
