package io.mobula.run.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.UnreadableRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** One kind of record in two releases, which read each other's bytes. */
@SuppressWarnings("SameNameButDifferent") // two releases have the same classes
class RecordGrowthTest {
    interface Earlier {
        enum Level {
            LOW
        }

        sealed interface Event {
            @Field(1)
            record Began(@Field(1) String step) implements Event {}
        }

        @StoredRecord(1_001)
        record Job(
                @Field(1) String name,
                @Field(2) List<Event> events,
                @Field(3) Optional<Event> last,
                @Field(4) Level level) {}
    }

    interface Later {
        enum Level {
            LOW,
            HIGH
        }

        sealed interface Event {
            @Field(1)
            record Began(@Field(2) double load, @Field(1) String step) implements Event {}

            @Field(2)
            record Paused() implements Event {}
        }

        @StoredRecord(1_001)
        record Job(
                @Field(5) int attempts,
                @Field(1) String name,
                @Field(2) List<Event> events,
                @Field(3) Optional<Event> last,
                @Field(4) Level level,
                @Field(6) Duration limit,
                @Field(7) Map<String, String> labels) {
            Job(Optional<Event> last, Level level) {
                this(3, "a", List.of(new Event.Began(0.5, "s")), last, level, Duration.ofDays(1), Map.of("k", "v"));
            }
        }
    }

    @StoredRecord(1_002)
    record Names(@Field(1) List<String> all) {}

    @StoredRecord(1_001)
    record Retyped(@Field(1) long name) {}

    @StoredRecord(1_003)
    record Unnumbered(@Field(1) int first, int second) {}

    @StoredRecord(1_004)
    record Doubled(@Field(1) int first, @Field(1) int second) {}

    @StoredRecord(1_005)
    record Nested(@Field(1) List<List<String>> rows) {}

    @Test
    void anEarlierReaderSkipsNewFields() {
        assertEquals(
                new Earlier.Job("a", List.of(new Earlier.Event.Began("s")), Optional.empty(), Earlier.Level.LOW),
                readAs(Earlier.Job.class, new Later.Job(Optional.empty(), Later.Level.LOW)));
    }

    @Test
    void aLaterReaderGetsDefaultsForMissingFields() {
        assertEquals(
                new Later.Job(
                        0,
                        "a",
                        List.of(new Later.Event.Began(0, "s")),
                        Optional.empty(),
                        Later.Level.LOW,
                        Duration.ZERO,
                        Map.of()),
                readAs(
                        Later.Job.class,
                        new Earlier.Job(
                                "a", List.of(new Earlier.Event.Began("s")), Optional.empty(), Earlier.Level.LOW)));
    }

    @Test
    void aValueThatAReaderCannotSkipIsRefused() {
        assertUnreadable(
                "unknown kind of Event",
                Earlier.Job.class,
                new Later.Job(Optional.of(new Later.Event.Paused()), Later.Level.LOW));
        assertUnreadable(
                "unknown constant 1 of Level", Earlier.Job.class, new Later.Job(Optional.empty(), Later.Level.HIGH));
        assertUnreadable("field name has another type", Earlier.Job.class, new Retyped(7));
        assertUnreadable("no known kind of Job", Earlier.Job.class, new Names(List.of("a")));
    }

    @Test
    void aClassWithoutAWholeSchemaIsRefused() {
        assertRefused("Unnumbered.second has no @Field", () -> RecordCodec.bytes(new Unnumbered(1, 2)));
        assertRefused("Doubled.second needs a positive number", () -> RecordCodec.bytes(new Doubled(1, 2)));
        assertRefused("Put each into a record", () -> RecordCodec.bytes(new Nested(List.of())));
        assertRefused("is no @StoredRecord", () -> RecordCodec.bytes(new Earlier.Event.Began("s")));
    }

    @Test
    void aGrowingRecordHasTheBytesOfAllItsParts() {
        var growing = new GrowingRecord<>(Names.class);
        growing.add(new GrowingRecord.Part<>(new Names(List.of("a", ""))));
        growing.add(new GrowingRecord.Part<>(new Names(List.of("b"))));
        assertArrayEquals(RecordCodec.bytes(new Names(List.of("a", "", "b"))), growing.toBytes());
        assertEquals(growing.toBytes().length, growing.sizeBytes());
    }

    private static <T> T readAs(Class<T> type, Object record) {
        return RecordCodec.read(RecordCodec.bytes(record), type);
    }

    private static void assertUnreadable(String why, Class<?> type, Object record) {
        String message =
                assertThrows(UnreadableRecord.class, () -> readAs(type, record)).getMessage();
        assertTrue(message.contains(why), message);
    }

    private static void assertRefused(String why, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(why), message);
    }
}
