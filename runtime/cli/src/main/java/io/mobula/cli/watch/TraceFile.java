package io.mobula.cli.watch;

import io.mobula.cli.watch.WatchSource.NodeSpans;
import io.mobula.cli.watch.WatchSource.Trace;
import io.mobula.report.Span;
import java.io.OutputStream;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a timeline in the format of Chrome and Perfetto, with a process for each node and a track for each thread.
 *
 * <p>Source: "Trace Event Format", the JSON object format with complete ({@code X}), asynchronous ({@code b}, {@code e}) and metadata ({@code M}) events.
 */
public final class TraceFile {
    private static final long NANOS_PER_MICRO = 1_000;

    private TraceFile() {}

    public static void write(Trace trace, OutputStream to) {
        try (JsonGenerator json = JsonMapper.shared().createGenerator(to)) {
            json.writeStartObject();
            json.writeStringProperty("displayTimeUnit", "ms");
            json.writeArrayPropertyStart("traceEvents");
            int process = 0;
            for (NodeSpans node : trace.nodes()) write(node, ++process, json);
            json.writeEndArray();
            json.writeEndObject();
        }
    }

    private static void write(NodeSpans node, int process, JsonGenerator json) {
        name("process_name", node.node(), process, 0, json);
        node.spans().stream()
                .map(Span::thread)
                .distinct()
                .forEach(thread -> name(
                        "thread_name", node.threads().getOrDefault(thread, "thread " + thread), process, thread, json));
        long number = 0;
        for (Span span : node.spans()) {
            long startMicros = node.zeroMicros() + span.startNanos() / NANOS_PER_MICRO;
            if (span.kind() == Span.Kind.LATER_CALL) later(span, startMicros, process, ++number, json);
            else complete(span, startMicros, process, json);
        }
    }

    private static void name(String what, String name, int process, long thread, JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("ph", "M");
        json.writeStringProperty("name", what);
        json.writeNumberProperty("pid", process);
        json.writeNumberProperty("tid", thread);
        json.writeObjectPropertyStart("args");
        json.writeStringProperty("name", name);
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void complete(Span span, long startMicros, int process, JsonGenerator json) {
        begin("X", span, process, startMicros, json);
        json.writeNumberProperty("dur", span.nanos() / (double) NANOS_PER_MICRO);
        arguments(span, json);
        json.writeEndObject();
    }

    /**
     * Writes an actor call that ended asynchronously, after it had freed its thread. It gets its own track, because
     * other calls ran on the thread meanwhile.
     */
    private static void later(Span span, long startMicros, int process, long number, JsonGenerator json) {
        begin("b", span, process, startMicros, json);
        json.writeStringProperty("id", process + "." + number);
        arguments(span, json);
        json.writeEndObject();
        begin("e", span, process, startMicros + span.nanos() / NANOS_PER_MICRO, json);
        json.writeStringProperty("id", process + "." + number);
        json.writeEndObject();
    }

    private static void begin(String phase, Span span, int process, long at, JsonGenerator json) {
        json.writeStartObject();
        json.writeStringProperty("ph", phase);
        json.writeStringProperty("name", span.name());
        json.writeStringProperty("cat", category(span.kind()));
        json.writeNumberProperty("pid", process);
        json.writeNumberProperty("tid", span.thread());
        json.writeNumberProperty("ts", at);
    }

    private static String category(Span.Kind kind) {
        return switch (kind) {
            case TASK -> "task";
            case CALL -> "call";
            case LATER_CALL -> "later";
            case FETCH -> "fetch";
        };
    }

    private static void arguments(Span span, JsonGenerator json) {
        json.writeObjectPropertyStart("args");
        if (span.kind() == Span.Kind.FETCH) {
            json.writeStringProperty("object", span.id());
            json.writeNumberProperty("bytes", span.bytes());
        } else {
            json.writeStringProperty("task", span.id());
            json.writeStringProperty("job", span.job() < 0 ? "" : "driver-" + span.job());
            json.writeNumberProperty("attempt", span.attempt());
            json.writeNumberProperty("waitMicros", span.waitNanos() / NANOS_PER_MICRO);
            json.writeNumberProperty("moveMicros", span.moveNanos() / NANOS_PER_MICRO);
        }
        json.writeStringProperty("outcome", span.ending().name().toLowerCase(Locale.ROOT));
        json.writeEndObject();
    }
}
