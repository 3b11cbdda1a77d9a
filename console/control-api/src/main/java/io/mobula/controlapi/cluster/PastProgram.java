package io.mobula.controlapi.cluster;

import io.mobula.cli.watch.WatchSource.Event;
import io.mobula.cli.watch.WatchSource.Query;
import io.mobula.report.EventFields.Kind;
import io.mobula.report.ProgramEnd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that has left the cluster. Only the events remember it.
 *
 * @param node the node to which it connected first
 */
record PastProgram(String driver, String name, String node, Instant started, Instant ended, ProgramEnd end) {
    /** The programs whose beginning and end are both among these events, in any order. */
    static List<PastProgram> among(List<Event> events) {
        Map<String, Event> told = bySubject(events, Kind.PROGRAM_OUTCOME);
        Map<String, Event> gone = bySubject(events, Kind.PROGRAM_GONE);
        var programs = new ArrayList<PastProgram>();
        for (Event began : bySubject(events, Kind.PROGRAM_BEGAN).values()) {
            String driver = began.subject();
            Event last = gone.get(driver);
            if (last == null) continue;
            Optional<ProgramEnd> end = told.getOrDefault(driver, last).fields().end();
            if (end.isEmpty()) continue;
            programs.add(new PastProgram(
                    driver,
                    began.fields().name().orElse(driver),
                    began.source(),
                    Instant.ofEpochMilli(began.epochMillis()),
                    Instant.ofEpochMilli(Math.max(began.epochMillis(), last.epochMillis())),
                    end.get()));
        }
        return programs;
    }

    boolean matches(Query query) {
        return query.node().orElse(node).equals(node)
                && query.state().map(end.outcome().name()::equals).orElse(true)
                && name.contains(query.name().orElse(""));
    }

    private static Map<String, Event> bySubject(List<Event> events, Kind kind) {
        var found = new HashMap<String, Event>();
        for (Event event : events) if (event.fields().is(kind)) found.putIfAbsent(event.subject(), event);
        return found;
    }
}
