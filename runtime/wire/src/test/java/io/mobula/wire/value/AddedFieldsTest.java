package io.mobula.wire.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueOutline;
import io.mobula.wire.value.sample.Versions.Pool1;
import io.mobula.wire.value.sample.Versions.Pool2;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Classes whose names differ only in their last letter stand for the versions of one class in several releases. */
class AddedFieldsTest {
    private final ValueCodec codec = new ValueCodec(getClass().getClassLoader());

    record Step1(String name, int retries) {}

    record Step2(String name, int retries, @AddedField String image) {}

    record Step3(
            String name,
            int retries,
            @AddedField String image,
            @AddedField List<Limit1> limits) {}

    record Limit1(long bytes) {}

    @Test
    void anObjectWithoutTheNewFactKeepsItsBytes() {
        assertEquals(text(new Step1("load", 3), Step1.class), text(new Step2("load", 3, null), Step1.class));
        assertEquals(text(new Pool1(), Pool1.class), text(new Pool2(), Pool1.class));
    }

    @Test
    void aLaterReleaseFindsItsFieldsUnset() {
        assertEquals(new Step3("load", 3, null, null), readAs(Step3.class, new Step1("load", 3)));
        assertEquals(new Step3("load", 3, "python", null), readAs(Step3.class, new Step2("load", 3, "python")));
        Pool2 pool = readAs(Pool2.class, new Pool1());
        assertEquals("gpu 0", pool.name + " " + pool.queue);
        assertSame(pool, pool.self);
    }

    @Test
    void theSameReleaseReadsAllFields() {
        var step = new Step3("load", 3, "python", List.of(new Limit1(7)));
        var mixed = List.of(step, new Step3("plain", 0, null, null), new Step3("again", 1, "", null));
        assertEquals(mixed, codec.decode(codec.encode(mixed, RefsPort.NONE), RefsPort.NONE));
    }

    @Test
    void anEarlierReleaseSkipsTheFieldsThatItLacks() {
        var step = new Step3("load", 3, "python", List.of(new Limit1(7)));
        assertEquals(new Step2("load", 3, "python"), readAs(Step2.class, step));
        assertEquals(new Step1("load", 3), readAs(Step1.class, step));
        var queued = new Pool2();
        queued.queue = 9;
        Pool1 pool = readAs(Pool1.class, queued);
        assertEquals("gpu", pool.name);
        assertSame(pool, pool.self);
    }

    @Test
    void aFactOfAnUnknownClassIsNotSkipped() {
        var step = new Step3("load", 3, null, List.of(new Limit1(7)));
        String bytes = text(step, Step1.class).replace("Limit1", "Limit9");
        assertEquals(
                ErrorCode.CLASS_NOT_SHIPPED,
                assertThrows(CodeException.class, () -> decode(bytes)).code());
    }

    @Test
    void aSetFieldChangesTheDigest() {
        assertNotEquals(
                codec.digest(new Step2("load", 3, null), same -> same).sha256(),
                codec.digest(new Step2("load", 3, "python"), same -> same).sha256());
    }

    @Test
    void anOutlineShowsTheNewFieldsWithoutAStoredList() {
        byte[] bytes =
                codec.encode(new Step2("load", 3, "python"), RefsPort.NONE).bytes();
        ValueOutline outline = OutlineReader.read(
                TestMemory.inHeap(bytes),
                new ValueOutline.Limits(100, 2_000, 1_000),
                _ -> Optional.empty(),
                SecretMask.NONE);
        assertEquals(Map.of("name", "load", "retries", 3, "image", "python"), outline.data());
    }

    private <T> T readAs(Class<T> type, Object value) {
        var read = (List<?>) decode(text(value, type));
        assertEquals(List.of(read.getFirst(), read.getFirst(), "after"), read);
        return type.cast(read.getFirst());
    }

    /** The bytes of a list that has the value twice, with the name of another class. */
    private String text(Object value, Class<?> named) {
        byte[] bytes =
                codec.encode(List.of(value, value, "after"), RefsPort.NONE).bytes();
        return new String(bytes, ISO_8859_1).replace(value.getClass().getName(), named.getName());
    }

    private Object decode(String bytes) {
        return codec.decode(new Encoded(bytes.getBytes(ISO_8859_1), List.of()), RefsPort.NONE);
    }
}
