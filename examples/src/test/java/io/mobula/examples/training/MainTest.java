package io.mobula.examples.training;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class MainTest {
    @Test
    void printsTheExpectedLines() {
        assertEquals("y = 3.00 x -1.00 after 200 epochs on 2 workers\n", printed(Main::run));
    }

    @Test
    void findsTheLineInUnevenShards() {
        assertEquals("y = 3.00 x -1.00 from 3000 points\n", printed(ShardedData::run));
    }

    private static String printed(BiConsumer<Mobula, PrintStream> example) {
        var bytes = new ByteArrayOutputStream();
        try (Mobula mobula = Mobula.connect(ConnectOptions.strict());
                var out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            example.accept(mobula, out);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
