package io.mobula.cli.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.cli.watch.WatchSource.NodeSpans;
import io.mobula.cli.watch.WatchSource.Trace;
import io.mobula.report.Span;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TraceFileTest {
    private static final Span TASK = new Span(
            Span.Kind.TASK, Span.Ending.FAILED, 600_000, 250_500, 31, "fit \"x\"", "aa", 7, 2, 0, 40_000, 9_000);
    private static final Span CALL =
            new Span(Span.Kind.LATER_CALL, Span.Ending.FINISHED, 1_600_000, 100_000, 32, "add", "bb", 7, 1, 0, 0, 0);
    private static final Span FETCH =
            new Span(Span.Kind.FETCH, Span.Ending.FINISHED, 100_000, 70_000, 33, "fetch", "cc", -1, 0, 1 << 20, 0, 0);

    private static NodeSpans node(String name, Span... spans) {
        return new NodeSpans(name, 0, 400, List.of(spans), Map.of(31L, "reader-1"), 0);
    }

    private static JsonNode events(Trace trace) {
        var bytes = new ByteArrayOutputStream();
        TraceFile.write(trace, bytes);
        return JsonMapper.shared()
                .readTree(bytes.toString(StandardCharsets.UTF_8))
                .get("traceEvents");
    }

    @Test
    void aNodeIsAProcessAndAThreadATrack() {
        JsonNode events = events(new Trace(List.of(node("left", TASK, FETCH), node("right", TASK)), List.of()));
        assertEquals(
                "{\"ph\":\"M\",\"name\":\"process_name\",\"pid\":1,\"tid\":0,\"args\":{\"name\":\"left\"}}",
                events.get(0).toString());
        assertEquals(
                "{\"ph\":\"M\",\"name\":\"thread_name\",\"pid\":1,\"tid\":31,\"args\":{\"name\":\"reader-1\"}}",
                events.get(1).toString());
        assertEquals(
                "{\"ph\":\"X\",\"name\":\"fit \\\"x\\\"\",\"cat\":\"task\",\"pid\":1,\"tid\":31,\"ts\":1000,\"dur\":250.5,"
                        + "\"args\":{\"task\":\"aa\",\"job\":\"driver-7\",\"attempt\":2,\"waitMicros\":40,"
                        + "\"moveMicros\":9,\"outcome\":\"failed\"}}",
                events.get(3).toString());
        assertEquals(
                "{\"ph\":\"X\",\"name\":\"fetch\",\"cat\":\"fetch\",\"pid\":1,\"tid\":33,\"ts\":500,\"dur\":70.0,"
                        + "\"args\":{\"object\":\"cc\",\"bytes\":1048576,\"outcome\":\"finished\"}}",
                events.get(4).toString());
        assertEquals(2, events.get(7).get("pid").asInt());
        assertEquals(8, events.size());
    }

    @Test
    void aCallThatLeftItsThreadIsOnNoTrack() {
        JsonNode events = events(new Trace(List.of(node("left", CALL)), List.of()));
        assertEquals("b", events.get(2).get("ph").asString());
        assertEquals("e", events.get(3).get("ph").asString());
        assertEquals(events.get(2).get("id"), events.get(3).get("id"));
        assertEquals(2_100, events.get(3).get("ts").asLong());
    }
}
