package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.notification.Notification.Event;
import io.mobula.notification.log.Notice;
import io.mobula.notification.log.NotificationStore;
import io.mobula.notification.log.Rule;
import io.mobula.notification.log.StoredRule;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the feed for one rule, and records its events. All that it remembers can be read from the journal again. */
final class RunWatch {
    /** Keeps a transaction below its limit, also with the longest names and texts. */
    private static final int EVENTS_PER_COMMIT = 250;
    /** A rule for retries saves its position after this many transactions, because a new worker reads all later logs. */
    private static final int MAX_UNSAVED_TRANSACTIONS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(RunWatch.class);

    private final RunClient client;
    private final Rule rule;
    private final RunFeed feed;
    private final NotificationStore store;
    /** The ends that are not recorded yet, in their order. */
    private final Deque<RunFeed.Event> ended = new ArrayDeque<>();

    private final List<LiveCheck> checks = new ArrayList<>();
    private final Optional<RetriedSteps> retries;
    private long searchedUpTo = Journal.ABSENT;

    RunWatch(RunClient client, Rule rule) {
        this.client = client;
        this.rule = rule;
        this.feed = new RunFeed(client.journal().monotonic());
        this.store = new NotificationStore(feed.journal());
        this.retries = rule.has(Event.RETRYING)
                ? Optional.of(new RetriedSteps(feed.journal(), rule, this::applies))
                : Optional.empty();
        if (rule.has(Event.WAITING)) checks.add(new WaitingRuns(client, rule));
        if (rule.has(Event.SLOW)) checks.add(new SlowRuns(client, rule));
    }

    Rule rule() {
        return rule;
    }

    /** Tries to record the next events. Returns false if there are none. */
    boolean recordNext(StoredRule stored) {
        long position = stored.state().position();
        while (!ended.isEmpty() && ended.getFirst().transaction() <= position) ended.removeFirst();
        search(position);
        // The position must not pass a retry that is not recorded. So the logs are read after the feed, and count
        // first.
        var notices = new ArrayList<Notice>();
        if (retries.isPresent()) notices.addAll(retries.get().find(position, EVENTS_PER_COMMIT));
        for (LiveCheck check : checks)
            notices.addAll(check.find(Math.min(EVENTS_PER_COMMIT / 2, EVENTS_PER_COMMIT - notices.size())));
        for (RunFeed.Event end : ended) {
            if (notices.size() >= EVENTS_PER_COMMIT && end.transaction() > position) break;
            notices.add(notice(end));
            position = end.transaction();
        }
        if (notices.isEmpty()) {
            if (retries.isEmpty() || searchedUpTo - position < MAX_UNSAVED_TRANSACTIONS) return false;
            position = searchedUpTo;
        }
        store.record(stored, notices, position);
        return true;
    }

    /** When there may be new events. */
    Wake wake() {
        Wake wake = Wake.NEVER.orOnRunsOf(rule.workflow().orElse(Wake.ANY_WORKFLOW));
        for (LiveCheck check : checks) wake = check.addTo(wake);
        // A wake has one signal. The retries have read the logs first, so their signal also serves the checks.
        return retries.isPresent() ? retries.get().addTo(wake) : wake;
    }

    private void search(long position) {
        long unrecorded = Math.max(position, searchedUpTo);
        // Checks need the runs from before the position too: those that are live, and the times of the others.
        RunFeed.Page page = feed.after(checks.isEmpty() ? unrecorded : searchedUpTo, rule.workflow());
        if (page.mayLackEnds(unrecorded, this::isWanted))
            LOG.warn(
                    "Notification {} is behind the oldest entry of the feed of runs. It misses old ends of runs that were retried or deleted since",
                    rule.name());
        for (RunFeed.Event event : page.events()) {
            RunSummary run = event.run();
            if (!applies(run)) continue;
            if (event.isEnd()
                    && event.transaction() > position
                    && isWanted(run.identity().workflow(), run.state())) ended.add(event);
            RunSummary latest = event.isDeletion()
                    ? new RunSummary(run.identity(), run.program(), RunSummary.State.CANCELLED, client.now(), "")
                    : run;
            checks.forEach(check -> check.changed(latest));
            retries.ifPresent(steps -> steps.changed(latest));
        }
        searchedUpTo = page.cursor();
    }

    private boolean isWanted(String workflow, RunSummary.State state) {
        return rule.workflow().map(workflow::equals).orElse(true)
                && end(state).filter(rule::has).isPresent();
    }

    /** The sweep or training run of a step counts only for a rule that names it, because the run of that step reports it. */
    private boolean applies(RunSummary run) {
        return rule.workflow()
                .map(run.identity().workflow()::equals)
                .orElse(AttachedRuns.parent(run).isEmpty());
    }

    private static Optional<Event> end(RunSummary.State state) {
        return switch (state) {
            case FAILED -> Optional.of(Event.FAILED);
            case SUCCEEDED -> Optional.of(Event.SUCCEEDED);
            case RUNNING, PAUSED, CANCELLING, CANCELLED -> Optional.empty();
        };
    }

    private Notice notice(RunFeed.Event end) {
        RunSummary summary = end.run();
        String id = Notice.idOf(rule.name(), summary.id(), summary.identity().startedMillis(), end.transaction());
        return new Notice(
                id,
                end(summary.state()).orElseThrow(),
                summary.identity(),
                summary.changedMillis(),
                "",
                "",
                summary.note());
    }
}
