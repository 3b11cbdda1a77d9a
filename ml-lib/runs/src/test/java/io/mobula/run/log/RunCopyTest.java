package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.run.record.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunCopyTest {
    private static final RunSummary RUN =
            new RunSummary(new RunSummary.Identity("job", 1, "", 1), "p", RunSummary.State.RUNNING, 1, "");

    @TempDir
    private Path folder;

    /** The entry of events is given in hexadecimal digits: each record follows its length in four bytes. */
    private Path archive(String events) throws IOException {
        byte[] summary = RecordCodec.bytes(RUN);
        Path file = folder.resolve("run.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("summary"));
            zip.write(ByteBuffer.allocate(Integer.BYTES + summary.length)
                    .putInt(summary.length)
                    .put(summary)
                    .array());
            zip.putNextEntry(new ZipEntry("ending"));
            zip.putNextEntry(new ZipEntry("commands"));
            if (events != null) {
                zip.putNextEntry(new ZipEntry("events"));
                zip.write(HexFormat.of().parseHex(events));
            }
        }
        return file;
    }

    @Test
    void anArchiveInTheDocumentedFormIsRead() throws IOException {
        RunCopy copy = RunCopy.read(archive("000000020708" + "0000000109"));
        assertEquals(RUN, copy.summary());
        assertArrayEquals(new byte[][] {{7, 8}, {9}}, copy.events().toArray());
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"000000", "0000000207", "ffffffff07", "7fffffff07", "000000010700"})
    void anArchiveThatLacksEventsIsRefusedAndNotTakenForAShorterRun(String events) throws IOException {
        Path file = archive(events);
        assertEquals(
                "it is not a complete file from `mobula runs export`",
                assertThrows(IOException.class, () -> RunCopy.read(file)).getMessage());
    }
}
