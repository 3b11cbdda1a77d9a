package io.mobula.watch;

import io.mobula.core.host.HostResourceUsers;
import io.mobula.report.ObjectRow;
import io.mobula.report.Span;
import io.mobula.report.TaskRow;
import java.util.List;
import java.util.Map;

/** A node's answer about its tasks, objects and events. */
public sealed interface WatchAnswer {
    /**
     * The node's tasks that match the filter, up to the requested number.
     *
     * @param total the number of all matching tasks
     */
    record Tasks(List<TaskRow> rows, long total) implements WatchAnswer {
        public Tasks {
            rows = List.copyOf(rows);
        }
    }

    record Objects(List<ObjectRow> rows, long total) implements WatchAnswer {
        public Objects {
            rows = List.copyOf(rows);
        }
    }

    /**
     * The node's events that were asked for.
     *
     * @param last the number of the node's latest event, even if that is not in the list
     */
    record Events(List<NodeEvent> events, long last) implements WatchAnswer {
        public Events {
            events = List.copyOf(events);
        }
    }

    /**
     * The node's latest timings of tasks and fetches, for a timeline.
     *
     * @param zeroMicros the time on the node's clock, in microseconds since 1970, at which {@link Span#startNanos} is 0
     * @param threads thread names by number
     * @param total the number of spans ever recorded
     */
    record Spans(List<Span> spans, Map<Long, String> threads, long zeroMicros, long total) implements WatchAnswer {
        public Spans {
            spans = List.copyOf(spans);
            threads = Map.copyOf(threads);
        }
    }

    /** The tasks and actors that use the resources of the answering process. */
    record ResourceUsers(HostResourceUsers here) implements WatchAnswer {}

    /** The time on the node's clock, in microseconds since 1970. */
    record Clock(long micros) implements WatchAnswer {}
}
