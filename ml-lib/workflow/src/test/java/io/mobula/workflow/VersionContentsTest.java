package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.record.RecordCodec;
import io.mobula.workflow.VersionContents.SourceFiles;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionContentsTest {
    @Test
    void theFilesThatAnEarlierReleaseHasSavedTranslate() {
        byte[] earlier = HexFormat.of().parseHex("010206612e79616d6c020102016500");

        SourceFiles files = RecordCodec.read(earlier, SourceFiles.class);

        assertEquals(List.of("a.yaml", "e"), List.copyOf(files.byPath().keySet()));
        assertArrayEquals(new byte[] {1, 2}, files.byPath().get("a.yaml"));
        assertArrayEquals(new byte[0], files.byPath().get("e"));
    }

    @Test
    void theVariablesOfAnEarlierVersionWereAmongItsFiles() {
        // The files "(vars.a)" and "(vars.b).y".
        byte[] earlier = HexFormat.of().parseHex("0102" + "0828766172732e61290131" + "0a28766172732e62292e790132");

        SourceFiles files = RecordCodec.read(earlier, SourceFiles.class);

        assertEquals(
                List.of("(vars.a)", "(vars.b).y"), List.copyOf(files.byPath().keySet()));
        assertEquals(Set.of("a"), files.variables().keySet());
        assertArrayEquals(new byte[] {'1'}, files.variables().get("a"));
    }

    @Test
    void variablesAreStoredAsAField() {
        byte[] today = RecordCodec.bytes(new SourceFiles(Map.of(), Map.of("a", new byte[] {'1'})));
        assertArrayEquals(
                new byte[] {'1'},
                RecordCodec.read(today, SourceFiles.class).variables().get("a"));
    }
}
