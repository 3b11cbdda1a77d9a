package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the steps that wait for a signal. The feed says which runs are live. A wait does not change the summary of its
 * run, so this class follows the logs of those runs with a cursor of its own.
 */
final class WaitingRuns implements LiveCheck {
    /** A step whose signal was sent in advance ends within this time, and has not waited for anybody. */
    private static final long GRACE_MILLIS = 1_000;

    private record Followed(RunSummary summary, OpenWaits waits) {}

    private final RunClient client;
    private final Rule rule;
    private final RecordJournal journal;
    private final NotificationStore store;
    private final ChangedLogs logs;
    private final Map<String, Followed> live = new LinkedHashMap<>();
    /** The live runs whose logs were never read. */
    private final Set<String> unread = new HashSet<>();

    private long nextMillis = Long.MAX_VALUE;

    WaitingRuns(RunClient client, Rule rule) {
        this.client = client;
        this.rule = rule;
        this.journal = client.journal().monotonic();
        this.store = new NotificationStore(journal);
        this.logs = new ChangedLogs(journal, rule.workflow());
    }

    @Override
    public void changed(RunSummary run) {
        Followed old = live.get(run.id());
        if (run.state().hasEnded()) {
            live.remove(run.id());
            unread.remove(run.id());
        } else if (old != null && old.summary().program().equals(run.program())) {
            live.put(run.id(), new Followed(run, old.waits()));
        } else {
            live.put(run.id(), new Followed(run, new OpenWaits(journal, run.id())));
            unread.add(run.id());
        }
    }

    @Override
    public List<Notice> find(int atMost) {
        long now = client.now();
        nextMillis = Long.MAX_VALUE;
        var found = new ArrayList<Notice>();
        if (!live.isEmpty()) readLogs(now);
        for (Followed run : live.values()) collect(run, now, found, atMost);
        return found;
    }

    private void readLogs(long now) {
        logs.readAfter(Journal.ABSENT, log -> follow(log, now));
        for (String run : List.copyOf(unread))
            journal.find(Streams.EVENTS.of(run)).ifPresent(log -> follow(log, now));
        unread.clear();
    }

    private void follow(Journal.Stream log, long now) {
        String id = Streams.lastPart(log);
        Followed run = live.get(id);
        if (run != null) run.waits().follow(log.version(), now);
        unread.remove(id);
    }

    private void collect(Followed run, long now, List<Notice> found, int atMost) {
        int generation = -1;
        for (var waits = run.waits().all().iterator(); waits.hasNext() && found.size() < atMost; ) {
            OpenWaits.Wait wait = waits.next();
            if (Math.abs(now - wait.seenMillis()) < GRACE_MILLIS) {
                nextMillis = Math.min(nextMillis, wait.seenMillis() + GRACE_MILLIS);
                continue;
            }
            if (generation < 0) generation = generation(run.summary());
            Notice notice = notice(run.summary(), wait.began());
            if (wait.began().generation() < generation || store.isRecorded(notice)) waits.remove();
            else found.add(notice);
        }
    }

    /**
     * The number of retries of a run. A retry discards the waits from before it. If the run is deleted or has stopped
     * with its program, no wait counts.
     */
    private int generation(RunSummary run) {
        var commands = new RunStore(journal).commands(run.id());
        return commands.all().isEmpty() || client.isOrphaned(run)
                ? Integer.MAX_VALUE
                : commands.restarts().size();
    }

    private Notice notice(RunSummary run, RunEvent.Began wait) {
        String id = Notice.idOf(rule.name(), run.id(), wait.path(), wait.generation(), wait.atMillis());
        String signal = wait.step().detail();
        return new Notice(id, Event.WAITING, run.identity(), wait.atMillis(), wait.path(), signal, "");
    }

    @Override
    public Wake addTo(Wake wake) {
        return live.isEmpty() ? wake : wake.orAt(nextMillis).orOn(logs.changed());
    }
}
