package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.output.OutputLog;
import io.mobula.report.EventFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventLogTest {
    @TempDir
    private Path folder;

    private static List<String> texts(EventLog log, long after) {
        return log.after(after, 0, 100).stream().map(NodeEvent::text).toList();
    }

    @Test
    void eventsAreNumberedAndKeptOverARestart() throws IOException {
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "a", "one");
            log.add(Severity.ERROR, "b", "two");
            assertEquals(List.of("two"), texts(log, 1));
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.WARNING, "c", "three");
            assertEquals(List.of("one", "two", "three"), texts(log, 0));
            assertEquals(3, log.last());
            assertEquals(Severity.ERROR, log.after(1, 0, 1 << 10).getFirst().severity());
        }
    }

    @Test
    void aFullLogKeepsTheLatestEvents() throws IOException {
        try (EventLog log = EventLog.open(folder, "left")) {
            for (int i = 0; i < EventLog.KEPT + 10; i++) log.add(Severity.INFO, "a", "event " + i);
            assertEquals(EventLog.KEPT, log.after(0, 0, 10_000).size());
            assertEquals(
                    List.of("event 2008", "event 2009"),
                    log.after(0, 0, 2).stream().map(NodeEvent::text).toList());
        }
    }

    @Test
    void aFloodOfOneKindPushesOutNoOtherAlsoOnDisk() throws IOException {
        List<String> important = List.of("node died", "job began", "job failed", "actor died");
        String flood = "x".repeat(1_000);
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.ERROR, "right", important.get(0));
            log.add(Severity.INFO, "driver-1", important.get(1));
            log.add(Severity.ERROR, "job-abc", important.get(2));
            log.add(Severity.ERROR, "actor-0", important.get(3));
            for (int i = 1; i <= 3 * EventLog.KEPT; i++) log.add(Severity.INFO, "actor-" + i, flood);
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            List<NodeEvent> kept = log.after(0, 0, WatchAsk.MOST_EVENTS);
            assertEquals(important, kept.stream().limit(4).map(NodeEvent::text).toList());
            assertEquals(4 + EventLog.KEPT, kept.size());
            assertEquals(4 + 3 * EventLog.KEPT, log.last());
        }
    }

    @Test
    void eventsThatAnEarlierReleaseKeptInOneFolderAreRead() throws IOException {
        var old = new NodeEvent(7, 1_000, Severity.INFO, "left", "actor-1", "old", "");
        try (OutputLog file = OutputLog.open(folder, EventLog.CAPACITY_BYTES)) {
            file.append(StandardCharsets.UTF_8.encode(EventLine.write(old) + "\n"));
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "actor-2", "new");
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            assertEquals(List.of("old", "new"), texts(log, 0));
            assertEquals(8, log.last());
        }
    }

    @Test
    void allKindsFitIntoOneAnswer() {
        assertTrue(EventKind.values().length * EventLog.KEPT <= WatchAsk.MOST_EVENTS);
    }

    @Test
    void eventsThatSpanTwoFilesAreReadBack() throws IOException {
        String text = "x".repeat(1_000); // so that some lines begin in one file and end in the next
        try (EventLog log = EventLog.open(folder, "left")) {
            for (int i = 0; i < EventLog.KEPT; i++) log.add(Severity.INFO, "a", text);
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            assertEquals(EventLog.KEPT, log.last());
            assertEquals(EventLog.KEPT, log.after(0, 0, 10_000).size());
        }
    }

    @Test
    void anEventOfTheClusterIsTakenOnceAlsoAfterARestart() throws IOException {
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "a", "joined", "joined node-2.1");
            log.add(Severity.INFO, "a", "joined", "joined node-2.1");
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "a", "joined", "joined node-2.1");
            assertEquals(List.of("joined"), texts(log, 0));
        }
    }

    @Test
    void frequentEventsAreRateLimited() throws IOException {
        try (EventLog log = EventLog.open(folder, "left")) {
            for (int i = 0; i < 100; i++) log.addSeldom(Severity.ERROR, "store", "full");
            log.addSeldom(Severity.ERROR, "other", "full");
            assertEquals(List.of("full", "full"), texts(log, 0));
        }
    }

    @Test
    void aLineThatACrashCutIsLeftOut() throws IOException {
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "a", "one");
        }
        try (Stream<Path> files = Files.list(folder)) {
            Files.writeString(files.findFirst().orElseThrow(), "2\t17000", StandardOpenOption.APPEND);
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            log.add(Severity.INFO, "a", "two");
        }
        try (EventLog log = EventLog.open(folder, "left")) {
            assertEquals(List.of("one", "two"), texts(log, 0));
        }
    }

    @Test
    void everyPartOfAnEventIsReadAsItWasWritten() {
        var event = new NodeEvent(7, 1_000, Severity.WARNING, "left", "a\\b", "two\nlines\tand \\n more\r", "key");
        assertEquals(Optional.of(event), EventLine.read(EventLine.write(event)));
        assertEquals(Optional.empty(), EventLine.read("1\t2\tLOUD\ta\tb\tc\td"));
        assertEquals(Optional.empty(), EventLine.read(""));
    }

    @Test
    void theFieldsOfAnEventAreReadAsTheyWereWritten() {
        var facts = EventFields.programBegan("a=b\tc\n");
        var event = new NodeEvent(7, 1_000, Severity.INFO, "left", "driver-1", "began", "key", facts);
        assertEquals(Optional.of(event), EventLine.read(EventLine.write(event)));
    }

    @Test
    void aLineOfTheLastReleaseKeepsItsFormAndMayGainFields() {
        String line = "7\t1000\tWARNING\tleft\tjob-1\tkey\ttwo\\nlines";
        var event = new NodeEvent(7, 1_000, Severity.WARNING, "left", "job-1", "two\nlines", "key");
        assertEquals(line, EventLine.write(event));
        assertEquals(Optional.of(event), EventLine.read(line));
        assertEquals(Optional.of(event), EventLine.read(line + "\tlater=a b\tother-fact="));
    }

    @Test
    void aLineThatContinuesACutOneIsNoEvent() {
        String line = EventLine.write(new NodeEvent(7, 1_000, Severity.INFO, "left", "job-1", "size=3", "key"));
        for (int cut = line.indexOf("INFO"); cut <= line.length(); cut++)
            assertEquals(Optional.empty(), EventLine.read(line.substring(0, cut) + line), "cut at " + cut);
    }
}
