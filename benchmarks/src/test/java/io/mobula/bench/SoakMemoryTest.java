package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SoakMemoryTest {
    private static final String SUMMARY = """
            -                 Java Heap (reserved=65536KB, committed=40960KB)
            -                     Other (reserved=2048KB, committed=2048KB)
            -               Arena Chunk (reserved=1024KB, committed=1024KB)
            -        Shared class space (reserved=16384KB, committed=13908KB, readonly=0KB)
            """;
    private static final String MAPPINGS = """
            0x00000000fc000000-0x00000000fe800000     41943040 rw-p      5242880    0 4K   com   JAVAHEAP   -
            0x00007feebd0fa000-0x00007feebd0ff000        20480 rw-p        20480    0 4K   com   CODE       -
            """;

    @Test
    void thePartsAddUpToTheResidentMemoryThatIsInUse() throws IOException {
        assertEquals(
                Map.of("Java Heap", 5.0, "Direct buffers", 2.0, "Untracked", 2.0),
                SoakMemory.parse(SUMMARY, MAPPINGS, 10).partsMib());
        assertThrows(IOException.class, () -> SoakMemory.parse(SUMMARY, "", 10));
    }

    @Test
    void theLargestGrowthComesFirst() {
        var before = new SoakMemory(Map.of("Class", 1.0, "Code", 9.0, "Compiler", 2.0));
        var after = new SoakMemory(Map.of("Class", 1.0, "Code", 10.0, "Thread", 3.0));
        assertEquals("Thread %+.1f, Code %+.1f, Compiler %+.1f".formatted(3.0, 1.0, -2.0), after.changesSince(before));
    }
}
