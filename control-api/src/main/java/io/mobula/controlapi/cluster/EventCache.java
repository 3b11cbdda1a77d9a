package io.mobula.controlapi.cluster;

import io.mobula.cli.job.Target;
import io.mobula.cli.watch.WatchSource;
import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.cli.watch.WatchSource.EventReader;
import io.mobula.report.CommandChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the cluster's latest events, and asks the nodes only for new ones. Thread safety: any thread. */
final class EventCache {
    /** Applies separately to the changes of commands, so that other events do not push them out of the audit log. */
    private static final int MOST_EVENTS = 20_000;

    /** Both lists have the newest event first. */
    record Events(List<Event> all, List<Event> ofCommands, List<String> silent) {}

    private @Nullable EventReader reader;
    private Events kept = new Events(List.of(), List.of(), List.of());

    synchronized Events refresh(WatchSource watch, Target target) {
        if (reader == null) reader = watch.events(target, Instant.EPOCH);
        List<Event> added = reader.next();
        List<Event> ofCommands = added.stream()
                .filter(event -> event.subject().equals(CommandChange.EVENT_SUBJECT))
                .toList();
        kept = new Events(merge(added, kept.all), merge(ofCommands, kept.ofCommands), reader.silent());
        return kept;
    }

    private static List<Event> merge(List<Event> added, List<Event> known) {
        if (added.isEmpty()) return known;
        return Stream.concat(added.reversed().stream(), known.stream())
                .sorted(Comparator.comparingLong(Event::epochMillis).reversed())
                .limit(MOST_EVENTS)
                .toList();
    }
}
