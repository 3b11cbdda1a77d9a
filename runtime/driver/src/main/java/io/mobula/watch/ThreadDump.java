package io.mobula.watch;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.mobula.report.ThreadStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Takes the stack traces of this process's threads. Uses the JDK's thread dump, which alone includes virtual threads. */
final class ThreadDump {
    private static final int MOST_FRAMES = 256;
    /** Further threads are left out, so that the answer fits into a message. */
    private static final int MOST_FRAMES_OF_ALL = 20_000;

    private ThreadDump() {}

    static List<ThreadStack> take() {
        try (var file = ScratchFile.named("threads.json")) {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.path().toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.JSON);
            return read(file.path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads one thread at a time, because a process may have a million virtual threads. */
    private static List<ThreadStack> read(Path file) {
        ObjectReader reader = JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        var threads = new ArrayList<ThreadStack>();
        int frames = 0;
        try (JsonParser parser = reader.createParser(file)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.START_ARRAY || !"threads".equals(parser.currentName())) continue;
                while (parser.nextToken() == JsonToken.START_OBJECT) {
                    ThreadStack thread = thread(reader.readTree(parser));
                    frames += thread.frames().size() + 1;
                    if (frames > MOST_FRAMES_OF_ALL) return threads;
                    threads.add(thread);
                }
            }
        }
        return threads;
    }

    private static ThreadStack thread(JsonNode thread) {
        String name = thread.path("name").asString("");
        return new ThreadStack(
                name.isEmpty() ? "#" + thread.path("tid").asString("") : name,
                thread.path("state").asString(""),
                thread.path("virtual").asBoolean(false),
                Stream.of(thread.path("blockedOn"), thread.path("waitingOn"), thread.at("/parkBlocker/object"))
                        .filter(JsonNode::isString)
                        .map(JsonNode::asString)
                        .findFirst(),
                thread.path("stack")
                        .valueStream()
                        .limit(MOST_FRAMES)
                        .map(JsonNode::asString)
                        .toList());
    }
}
