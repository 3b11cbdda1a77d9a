package io.mobula.watch;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.report.EventFields;

/**
 * An event that a node has noticed.
 *
 * @param sequence the event's number on that node
 * @param source the node that noticed it
 * @param subject the node, job, actor, group or store that it concerns
 * @param key the same on all nodes that noticed the event; empty if only this node did
 */
public record NodeEvent(
        long sequence,
        long epochMillis,
        Severity severity,
        String source,
        String subject,
        String text,
        String key,
        EventFields facts) {
    public NodeEvent(
            long sequence,
            long epochMillis,
            Severity severity,
            String source,
            String subject,
            String text,
            String key) {
        this(sequence, epochMillis, severity, source, subject, text, key, EventFields.NONE);
    }

    /** Marks a key as that of a project's event. */
    public static String key(ProjectName project, String key) {
        return ProjectJournal.prefix(project).concat(key);
    }

    /** Whether the event concerns a node or its store, and not the work of a project. */
    public boolean isAboutCluster() {
        return EventKind.of(this) == EventKind.CLUSTER;
    }
}
