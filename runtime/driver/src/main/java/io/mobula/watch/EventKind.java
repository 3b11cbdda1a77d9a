package io.mobula.watch;

import io.mobula.report.CommandChange;
import java.nio.file.Path;
import java.util.Locale;

/** Groups of events that are kept apart, so that a flood of one kind pushes out no other. */
enum EventKind {
    /** Events of nodes, stores and all else. */
    CLUSTER,

    /** Beginnings and orderly ends of jobs. */
    JOBS,

    /** Warnings and errors of jobs. */
    JOB_FAULTS,

    /** Beginnings and orderly ends of actors and placement groups. */
    ACTORS,

    /** Warnings and errors of actors and placement groups. */
    ACTOR_FAULTS,
    /** Changes that were made with the command line. */
    COMMANDS;

    static EventKind of(NodeEvent event) {
        boolean routine = event.severity() == Severity.INFO;
        String subject = event.subject();
        if (subject.equals(CommandChange.EVENT_SUBJECT)) return COMMANDS;
        if (subject.startsWith("actor-") || subject.startsWith("group-")) return routine ? ACTORS : ACTOR_FAULTS;
        if (subject.startsWith("driver-") || subject.startsWith("job-") || isExecutor(subject))
            return routine ? JOBS : JOB_FAULTS;
        return CLUSTER;
    }

    private static boolean isExecutor(String subject) {
        return subject.startsWith("node-") && subject.contains("/");
    }

    /** The folder for this kind, given the folder of all events. */
    Path folderIn(Path events) {
        return this == CLUSTER
                ? events
                : events.resolve(name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
