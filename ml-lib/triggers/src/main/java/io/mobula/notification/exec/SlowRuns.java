package io.mobula.notification.exec;

import io.mobula.notification.Notification.Event;
import io.mobula.notification.core.UsualTime;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.view.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the runs that have been running for too long, since their start or their latest retry or resume. */
final class SlowRuns implements LiveCheck {
    /** @param reason explains the limit */
    private record Limit(long millis, String reason) {}

    private final RunClient client;
    private final Rule rule;
    private final NotificationStore store;
    private final Map<String, UsualTime> ofWorkflow = new HashMap<>();
    private final Map<String, RunSummary> running = new LinkedHashMap<>();
    private long nextMillis = Long.MAX_VALUE;

    SlowRuns(RunClient client, Rule rule) {
        this.client = client;
        this.rule = rule;
        this.store = new NotificationStore(client.journal().monotonic());
    }

    @Override
    public void changed(RunSummary run) {
        if (run.state() == RunSummary.State.RUNNING) running.put(run.id(), run);
        else running.remove(run.id());
        if (run.state() == RunSummary.State.SUCCEEDED)
            ofWorkflow
                    .computeIfAbsent(run.identity().workflow(), _ -> new UsualTime())
                    .add(run.changedMillis() - run.identity().startedMillis());
    }

    @Override
    public List<Notice> find(int atMost) {
        long now = client.now();
        nextMillis = Long.MAX_VALUE;
        var limits = new HashMap<String, Optional<Limit>>();
        var found = new ArrayList<Notice>();
        for (var runs = running.values().iterator(); runs.hasNext() && found.size() < atMost; ) {
            RunSummary run = runs.next();
            Optional<Limit> limit = limits.computeIfAbsent(run.identity().workflow(), this::limit);
            if (limit.isEmpty()) continue;
            long dueMillis = run.changedMillis() + limit.get().millis();
            if (dueMillis > now) {
                nextMillis = Math.min(nextMillis, dueMillis);
                continue;
            }
            Notice notice = notice(run, limit.get(), now);
            if (store.isRecorded(notice) || !isStillRunning(run)) runs.remove();
            else found.add(notice);
        }
        return found;
    }

    private Optional<Limit> limit(String workflow) {
        if (rule.slowAfter().isPresent()) {
            long millis = rule.slowAfter().get().toMillis();
            return Optional.of(new Limit(millis, "its limit is " + text(millis)));
        }
        return Optional.ofNullable(ofWorkflow.get(workflow))
                .flatMap(UsualTime::estimate)
                .map(usual -> new Limit(usual.slowMillis(), "runs usually take " + text(usual.medianMillis())));
    }

    /** If not, the run comes back with the next change of its summary. */
    private boolean isStillRunning(RunSummary run) {
        return !client.isOrphaned(run)
                && new RunStore(store.journal())
                        .find(run.id())
                        .filter(stored -> stored.summary().equals(run))
                        .isPresent();
    }

    private Notice notice(RunSummary run, Limit limit, long now) {
        String detail = "It has been running for " + text(now - run.changedMillis()) + ", and " + limit.reason() + "."
                + (run.note().isEmpty() ? "" : "\n" + run.note());
        String id = Notice.idOf(rule.name(), run.id(), run.identity().startedMillis(), "slow");
        return new Notice(id, Event.SLOW, run.identity(), now, "", "", detail);
    }

    private static String text(long millis) {
        return Words.time(Duration.ofMillis(millis));
    }

    @Override
    public Wake addTo(Wake wake) {
        return wake.orAt(nextMillis);
    }
}
