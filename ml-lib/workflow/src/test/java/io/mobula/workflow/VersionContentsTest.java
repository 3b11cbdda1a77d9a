package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.record.EarlierRecords;
import io.mobula.run.record.RecordCodec;
import io.mobula.workflow.VersionContents.SourceFiles;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionContentsTest {
    @Test
    void theFilesThatAnEarlierReleaseHasSavedTranslate() {
        byte[] earlier = HexFormat.of().parseHex("010206612e79616d6c020102016500");

        SourceFiles files = RecordCodec.read(earlier, SourceFiles.class);

        assertEquals(List.of("a.yaml", "e"), List.copyOf(files.byPath().keySet()));
        assertArrayEquals(new byte[] {1, 2}, files.byPath().get("a.yaml"));
        assertArrayEquals(new byte[0], files.byPath().get("e"));
        assertArrayEquals(earlier, EarlierRecords.get().toEarlier(RecordCodec.bytes(files)));
    }
}
