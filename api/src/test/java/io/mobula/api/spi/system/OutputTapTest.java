package io.mobula.api.spi.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutputTapTest {
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final ByteArrayOutputStream usual = new ByteArrayOutputStream();
    private final ByteArrayOutputStream copy = new ByteArrayOutputStream();

    @BeforeEach
    void capture() {
        System.setOut(new PrintStream(usual, true, UTF_8));
        System.setErr(new PrintStream(usual, true, UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(out);
        System.setErr(err);
    }

    @CanIgnoreReturnValue
    private static int print(String text) {
        System.out.print(text);
        return text.length();
    }

    @Test
    void aLineIsOneWriteSoThatNoOtherThreadCanSplitIt() throws Exception {
        var writes = new ArrayList<String>();
        var log = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                writes.add(new String(bytes, offset, length, UTF_8));
            }
        };
        OutputTap.call(log, () -> {
            System.out.println("text");
            IO.println(List.of(1));
            return null;
        });

        assertEquals(List.of("text\n", "[1]\n"), writes);
    }

    @Test
    void copiesBothStreamsOfThisThreadOnly() throws Exception {
        int result = OutputTap.call(copy, () -> {
            System.out.println("ä");
            System.err.printf("%d", 7);
            System.out.write('!');
            Thread.ofVirtual().start(() -> print("other")).join();
            return 3;
        });
        print("later");

        assertEquals(3, result);
        assertEquals("ä\n7!", copy.toString(UTF_8));
        assertEquals("ä\n7!otherlater", usual.toString(UTF_8));
    }

    @Test
    void copiesOnceToEachOfNestedTapsAfterOtherCodeWrappedTheStream() throws Exception {
        var inner = new ByteArrayOutputStream();
        OutputTap.call(copy, () -> {
            System.setOut(new PrintStream(System.out, true, UTF_8));
            return OutputTap.call(inner, () -> print("a")) + print("b");
        });

        assertEquals("a", inner.toString(UTF_8));
        assertEquals("ab", copy.toString(UTF_8));
        assertEquals("ab", usual.toString(UTF_8));
    }

    @Test
    void stopsCopyingWhenTheBodyThrows() {
        assertThrows(
                IOException.class,
                () -> OutputTap.call(copy, () -> {
                    throw new IOException();
                }));
        print("later");

        assertEquals(0, copy.size());
    }
}
