package io.mobula.trigger.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.RunClient;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.duty.Wake;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.run.view.Words;
import io.mobula.trigger.Firing;
import io.mobula.trigger.log.PendingCause;
import io.mobula.trigger.log.Position;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the feed for the ends of another workflow's runs.  */
final class EndedRuns implements CauseFinder {
    private static final Logger LOG = LoggerFactory.getLogger(EndedRuns.class);

    private final RunClient client;
    private final Starter starter;
    private final Source.RunEnds source;
    private final RunFeed feed;
    private final Deque<RunFeed.Event> found = new ArrayDeque<>();
    private long searchedUpTo = Journal.ABSENT;

    EndedRuns(RunClient client, Starter starter, Source.RunEnds source) {
        this.client = client;
        this.starter = starter;
        this.source = source;
        this.feed = new RunFeed(client.journal().monotonic());
    }

    @Override
    public Optional<Wake> next(StoredTrigger trigger) {
        long position = trigger.state().position().feedCursor();
        while (!found.isEmpty() && found.getFirst().transaction() <= position) found.removeFirst();
        if (found.isEmpty()) search(trigger);
        if (found.isEmpty()) return Optional.of(Wake.NEVER.orOnRunsOf(source.workflow()));
        handle(trigger, found.getFirst());
        return Optional.empty();
    }

    private void search(StoredTrigger trigger) {
        long after = Math.max(trigger.state().position().feedCursor(), searchedUpTo);
        RunFeed.Page page = feed.after(after, Optional.of(source.workflow()));
        if (page.mayLackEnds(after, this::isWanted))
            LOG.warn(
                    "Trigger {} is behind the oldest entry of the feed of runs. It misses old ends of runs that were retried or deleted since",
                    trigger.name());
        for (RunFeed.Event event : page.events())
            if (event.isEnd() && source.ends().contains(event.run().state())) found.add(event);
        searchedUpTo = page.cursor();
    }

    private boolean isWanted(String workflow, RunSummary.State end) {
        return workflow.equals(source.workflow()) && source.ends().contains(end);
    }

    private void handle(StoredTrigger trigger, RunFeed.Event end) {
        RunSummary summary = end.run();
        Optional<RunCommand.Start> start = feed.start(summary.id());
        StoredCause earlier =
                start.map(found -> StoredCause.of(found, client.storage())).orElse(StoredCause.NONE);
        String state = Words.of(summary.state());
        StoredCause cause = StoredCause.ofRun(trigger.name(), summary.id(), state, earlier);
        Optional<String> obstacle = obstacle(summary, cause);
        var pending = new PendingCause(
                trigger.name() + "#" + end.transaction(),
                summary.id() + " " + state + obstacle.map("; "::concat).orElse(""),
                start.map(RunCommand.Start::scheduledForMillis)
                        .orElse(summary.identity().startedMillis()),
                Optional.empty(),
                cause);
        var offer = new Starter.Offer(trigger, pending, trigger.state().at(Position.inFeed(end.transaction())));
        if (obstacle.isPresent()) starter.record(offer, Firing.Outcome.SKIPPED, "");
        else starter.offer(offer);
    }

    /** The reason why this end starts no run. */
    private Optional<String> obstacle(RunSummary ended, StoredCause cause) {
        if (cause.isCycle()) return Optional.of(StoredCause.MAX_CHAIN + " runs in a row have started each other");
        if (ended.state() == RunSummary.State.SUCCEEDED && StoredSlice.isChosenFor(ended.id(), client.storage()))
            return Optional.of("it ran only a slice of its workflow");
        return Optional.empty();
    }
}
