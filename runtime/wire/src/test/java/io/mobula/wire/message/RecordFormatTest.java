package io.mobula.wire.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mobula.core.id.ProcessId;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordFormatTest {
    private static final RecordFormat FORMAT = new RecordFormat(_ -> Optional.empty(), (_, _) -> null);

    private sealed interface Shape {}

    private record Dot() implements Shape {}

    private record Circle(int radius) implements Shape {
        Circle {
            if (radius == 0) throw new IllegalArgumentException("a circle needs a radius");
        }
    }

    private record Group(List<Shape> parts) implements Shape {}

    private record Everything(
            long number,
            double part,
            String text,
            OptionalLong limit,
            Duration time,
            UUID id,
            Thread.State state,
            Set<ProcessId> processes,
            Map<String, Optional<Shape>> shapes) {}

    private static final Everything EVERYTHING = new Everything(
            Long.MIN_VALUE,
            -0.5,
            "grüße".repeat(100),
            OptionalLong.of(0),
            Duration.ofDays(-3),
            new UUID(-1, 2),
            Thread.State.WAITING,
            Set.of(ProcessId.driver(Integer.MAX_VALUE), new ProcessId(ProcessId.Kind.NODE, 2, 3, 4)),
            Map.of("", Optional.empty(), "a", Optional.of(new Group(List.of(new Dot(), new Circle(-1))))));

    @Test
    void readsWhatItHasWritten() throws Exception {
        assertEquals(EVERYTHING, FORMAT.decode(FORMAT.encode(EVERYTHING, Everything.class), Everything.class));
    }

    @Test
    void numbersTheRecordsOfASealedTypeByTheirNames() {
        byte[] bytes = FORMAT.encode(new Group(List.of(new Dot(), new Circle(7))), Shape.class);
        assertEquals("0202" + "01" + "0007", HexFormat.of().formatHex(bytes));
    }

    @Test
    void refusesBytesThatAreNoMessage() {
        assertRefused("03", "number 3 is not one of the 3 known values");
        assertRefused("0000", "a circle needs a radius");
        assertRefused("0100", "further bytes follow");
        assertRefused("02ffffffff07" + "01", "input ended");
        assertRefused("0201".repeat(100_000) + "01", "nests more than 100 records");
    }

    @Test
    void aDirectConstructorMustTakeAllComponents() throws Exception {
        byte[] bytes = FORMAT.encode(new Circle(7), Circle.class);
        var whole = new RecordFormat(_ -> Optional.empty(), (_, in) -> new Circle(in.next()));
        assertEquals(new Circle(7), whole.decode(bytes, Circle.class));
        var partial = new RecordFormat(_ -> Optional.empty(), (_, _) -> new Circle(1));
        assertThrows(IllegalStateException.class, () -> partial.decode(bytes, Circle.class));
    }

    @Test
    void refusesEachCutMessage() {
        byte[] bytes = FORMAT.encode(EVERYTHING, Everything.class);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThrows(InvalidProtocolBufferException.class, () -> FORMAT.decode(cut, Everything.class));
        }
    }

    @Test
    void damagedBytesCauseNoOtherException() {
        var random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = FORMAT.encode(EVERYTHING, Everything.class);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                var _ = FORMAT.decode(bytes, Everything.class);
            } catch (InvalidProtocolBufferException expected) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    private static void assertRefused(String hex, String reason) {
        String message = assertThrows(
                        InvalidProtocolBufferException.class,
                        () -> FORMAT.decode(HexFormat.of().parseHex(hex), Shape.class))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }
}
