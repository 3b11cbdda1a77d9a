package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the retries of steps for one rule. It also reads the logs of runs that have ended, because a run may fail, retry
 * and succeed between two reads.
 */
final class RetriedSteps {
    private final Rule rule;
    private final Predicate<RunSummary> applies;
    private final RunStore runs;
    private final NotificationStore store;
    private final ChangedLogs logs;
    private final Map<String, FailedAttempts> live = new HashMap<>();
    /** By their ids. An event stays until the journal shows it as recorded. */
    private final Map<String, Notice> unrecorded = new LinkedHashMap<>();

    RetriedSteps(RecordJournal journal, Rule rule, Predicate<RunSummary> applies) {
        this.rule = rule;
        this.applies = applies;
        this.runs = new RunStore(journal);
        this.store = new NotificationStore(journal);
        this.logs = new ChangedLogs(journal, rule.workflow());
    }

    /** Takes the new summary of a run. */
    void changed(RunSummary run) {
        if (run.state().hasEnded()) live.remove(run.id());
    }

    /** The first events that are not recorded, from the logs that have changed after the rule's position. */
    List<Notice> find(long position, int atMost) {
        logs.readAfter(
                position,
                log -> runs.find(Streams.lastPart(log))
                        .map(RunStore.Stored::summary)
                        .filter(applies)
                        .ifPresent(run -> read(run, log)));
        var found = new ArrayList<Notice>();
        for (var notices = unrecorded.values().iterator(); notices.hasNext() && found.size() < atMost; ) {
            Notice notice = notices.next();
            if (store.isRecorded(notice)) notices.remove();
            else found.add(notice);
        }
        return found;
    }

    Wake addTo(Wake wake) {
        return wake.orOn(logs.changed());
    }

    private void read(RunSummary run, Journal.Stream log) {
        FailedAttempts attempts = live.computeIfAbsent(run.id(), id -> new FailedAttempts(runs.journal(), id));
        attempts.follow(log.version(), attempt -> {
            if (isCopied(attempt, run)) return;
            RunEvent.Began began = attempt.began();
            String id = Notice.idOf(
                    rule.name(), run.id(), began.path(), began.generation(), began.attempt(), attempt.failedMillis());
            unrecorded.put(
                    id,
                    new Notice(
                            id,
                            Event.RETRYING,
                            run.identity(),
                            attempt.failedMillis(),
                            attempt.step(),
                            "",
                            attempt.detail()));
        });
        changed(run);
    }

    /** A replay begins with the log of another run. The time alone does not tell, because clocks may differ. */
    private boolean isCopied(FailedAttempts.Attempt attempt, RunSummary run) {
        return attempt.failedMillis() < run.identity().startedMillis()
                && attempt.began().generation()
                        < runs.commands(run.id()).restarts().size();
    }
}
