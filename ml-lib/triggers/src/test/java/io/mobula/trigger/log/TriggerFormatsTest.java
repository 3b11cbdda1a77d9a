package io.mobula.trigger.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Standby;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Value;
import io.mobula.trigger.Firing;
import io.mobula.trigger.Missed;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.Interval;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.files.S3Access;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bytes that the releases up to {@code f9ca2fbd} have stored for triggers. */
class TriggerFormatsTest {
    private static final Duration SHORT = Duration.ofMillis(3);
    private static final TriggerState STATE = new TriggerState(
            true,
            Position.time(5),
            6,
            "r",
            new TriggerState.Waiting(7, 8),
            "p",
            List.of(new Firing(Instant.ofEpochMilli(9), "c", Firing.Outcome.NOT_NEEDED, "")));

    private static void assertSource(String hex, Source source) {
        assertTrigger(hex, source, "05", Position.time(5));
    }

    private static void assertTrigger(String hex, Source source, String positionHex, Position position) {
        var definition = new TriggerDefinition("t", source, Overlap.ALLOW, "w", Optional.of("1"));
        assertReads(
                "01 0174" + hex + "03 0177 01 0131  01" + positionHex + "06 0172 07 08 0170 01 09 0163 04 00",
                new TriggerHeader(definition, STATE.at(position)));
    }

    @Test
    void triggersByTimeKeepTheirBytes() {
        var arrival = new Source.Arrival(Source.Arrival.Kind.SUCCEEDED, "a", SHORT);
        assertSource(
                "01 01 06406461696c79 015a 02 01 01 0161 03",
                new Source.Times(Cron.parse("@daily", ZoneOffset.UTC), Missed.NONE, Optional.of(arrival)));
        assertSource("01 02 04 01 00", new Source.Times(new Interval(4), Missed.ALL, Optional.empty()));
        assertSource("07 0161 03", new Source.Deadline("a", SHORT));
        assertSource("08 80b8c7b5ca33", new Source.Once(Instant.parse("2026-03-01T00:00:00Z")));
    }

    @Test
    void triggersByEventKeepTheirBytes() {
        assertSource("02 0161", new Source.Webhook("a"));
        var files = new Source.NewFiles("a", "b", SHORT, new S3Access("c", "d", "e", "f"));
        assertSource("03 0161 0162 03 0163 0164 0165 0166", files);
        assertTrigger("03 0161 0162 03 0163 0164 0165 0166", files, "00", Position.LISTED);
        assertTrigger(
                "04 0161 01 04", new Source.RunEnds("a", List.of(RunSummary.State.FAILED)), "05", Position.inFeed(5));
        assertSource("05 0161 b817", new Source.Stale("a", Duration.ofSeconds(3)));
        assertSource("06 02 0161 0162 03", new Source.Changed(List.of("a", "b"), SHORT));
    }

    @Test
    void aNewTriggerKeepsItsBytes() {
        var definition = new TriggerDefinition("t", new Source.Webhook(""), Overlap.QUEUE, "w", Optional.empty());
        assertReads(
                "01 0174 02 00 00 0177 00  00 00 00 00 00 00 00 00", new TriggerHeader(definition, TriggerState.NEW));
    }

    @Test
    void waitingCausesKeepTheirBytes() {
        var cause = new StoredCause("FILES", "s", List.of("f"), Map.of("a", "b"));
        assertReads(
                "01 016b 0164 03 00 0546494c4553 0173 01 0166 01 0161 0162",
                new PendingCause("k", "d", 3, Optional.empty(), cause));
        assertReads(
                "01 016b 0164 fdffffffffffffffff01 01 00 044e4f4e45 00 00 00",
                new PendingCause("k", "d", -3, Optional.of(""), StoredCause.NONE));
        var large = new SavedValue(new byte[] {7}, List.of(new SavedValue.File("h", 9)));
        assertReads("01 00 0107 01 0168 09 00", new WaitingCause.Saved(new Value(large, false)));
    }

    @Test
    void theDataOfTriggersKeepTheirBytes() {
        assertReads("01 02 0161 0131 0162 00", new SeenVersions(new TreeMap<>(Map.of("a", "1", "b", ""))));
        assertReads("01 00", new SeenVersions(Map.of()));
        assertReads("01 ac02 016b", new HandledRequest(300, "k"));
        assertReads("01 ac02", new TriggerStore.ScheduleStart(300));
        assertReads("7772", new Standby("wr"));
    }

    @Test
    void aFileKeepsItsFingerprint() {
        assertEquals(0xe7c82bdb3ceaac0aL, new ListedFile("/a", 1, "2").fingerprint());
    }
}
