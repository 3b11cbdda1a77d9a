package io.mobula.train.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.migration.checkpoint.Tag;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Values in the first checkpoint format: collections of the JDK, and classes that have changed since. */
class EarlierClassesTest {
    record Grown(int epoch, String note) {
        Grown(int epoch) {
            this(epoch, "none");
        }
    }

    record Strict(int epoch, String note, String owner) {}

    /** Bytes of the format. A text is its length and its UTF-8, and a class is its name as a text. */
    private static byte[] stored(Object... parts) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        for (Object part : parts) {
            if (part instanceof Tag tag) out.writeByte(List.of(Tag.values()).indexOf(tag));
            else if (part instanceof Integer number) out.writeInt(number);
            else {
                byte[] text = (part instanceof Class<?> type ? type.getName() : (String) part).getBytes(UTF_8);
                out.writeInt(text.length);
                out.write(text);
            }
        }
        return bytes.toByteArray();
    }

    private static <T> T read(Class<T> type, Object... parts) throws IOException {
        return CheckpointFormat.standard().read(type, stored(parts));
    }

    private static void assertRefused(String reason, Object... parts) {
        var refused = assertThrows(CheckpointException.class, () -> read(Grown.class, parts));
        assertEquals(CheckpointException.Reason.NOT_READABLE, refused.reason());
        assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused.getMessage());
    }

    @Test
    void aCollectionComesBackInItsOwnClass() throws IOException {
        Map.of(LinkedList.class, List.of(2, 1), HashSet.class, Set.of(1, 2), TreeSet.class, Set.of(1, 2))
                .forEach((type, expected) -> assertEquals(
                        expected,
                        assertDoesNotThrow(
                                () -> read(type, Tag.CONTAINER, type, Tag.NULL, 2, Tag.INT, 2, Tag.INT, 1))));
        assertEquals(
                Map.of("a", 1),
                read(HashMap.class, Tag.CONTAINER, HashMap.class, Tag.NULL, 1, Tag.STRING, "a", Tag.INT, 1));
    }

    @Test
    void aContainerMustBeACollectionOfTheJdkThatTakesItsElements() {
        assertRefused("is not a JDK collection", Tag.CONTAINER, Grown.class, Tag.NULL, 0);
        assertRefused("is not a JDK collection", Tag.CONTAINER, String.class, Tag.NULL, 0);
        assertRefused(
                "rejects its saved elements", Tag.CONTAINER, TreeSet.class, Tag.NULL, 2, Tag.INT, 1, Tag.STRING, "a");
    }

    @Test
    void aRecordThatHasGrownIsMadeByItsConstructorForTheEarlierComponents() throws IOException {
        assertEquals(new Grown(7, "none"), read(Grown.class, Tag.RECORD, Grown.class, 1, "epoch", Tag.INT, 7));
        assertRefused("had a component note", Tag.RECORD, Strict.class, 1, "epoch", Tag.INT, 7);
    }

    @Test
    void aValueThatTodaysClassesCannotHoldIsRefusedAndNotDropped() {
        assertRefused("no component [loss]", Tag.RECORD, Grown.class, 2, "epoch", Tag.INT, 7, "loss", Tag.INT, 1);
        assertRefused("has another type now", Tag.RECORD, Grown.class, 1, "epoch", Tag.STRING, "7");
        assertRefused("is no longer a record", Tag.RECORD, DayOfWeek.class, 0);
        assertRefused("is no longer an enum", Tag.ENUM, Grown.class, "FIRST");
        assertRefused("com.example.Gone is not in this program", Tag.RECORD, "com.example.Gone", 0);
    }

    @Test
    void aDamagedValueIsRefused() {
        assertRefused("ends within a value", Tag.LIST, -1);
        assertRefused("an Optional that contains null", Tag.PRESENT, Tag.NULL);
        assertRefused("holds a null", Tag.NULL);
        assertRefused(
                "nested deeper than 500", Collections.nCopies(501, Tag.PRESENT).toArray());
    }
}
