package io.mobula.train.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestFormatTest {
    /** Release {@code f9ca2fbd} wrote these lines, and then {@link #END}. */
    private static final String LINES = """
            mobula-checkpoint 1
            run digits
            step 12
            metric 0.25
            format standard-1
            part 0 2 66625362
            part 1 1 1093509285
            """;

    private static final String END = "end 1828156996\n";
    private static final Manifest MANIFEST = new Manifest(
            "digits",
            12,
            OptionalDouble.of(0.25),
            "standard-1",
            List.of(Manifest.Part.of(0, new byte[] {1, 2}), Manifest.Part.of(1, new byte[] {3})));

    @TempDir
    private Path folder;

    @Test
    void itIsReadAndWrittenAsTheReleaseWroteIt() throws IOException {
        assertEquals(MANIFEST, read(LINES + END));
        assertEquals(LINES + END, new String(MANIFEST.encoded(), UTF_8));
    }

    @Test
    void theFieldsOfALaterReleaseAreSkipped() throws IOException {
        String later = LINES.replace("step 12", "author the end of it\nstep 12").replace("66625362", "66625362 zstd");
        assertEquals(MANIFEST, read(withChecksum(later)));
    }

    @Test
    void anotherTitleAndADamagedNameOfAFieldAreRefused() {
        assertThrows(IOException.class, () -> read(withChecksum(LINES.replace("checkpoint 1", "checkpoint 2"))));
        assertThrows(IOException.class, () -> read(LINES.replace("part 1", "pert 1") + END));
    }

    private static String withChecksum(String lines) {
        return lines + "end " + Manifest.checksum(lines.getBytes(UTF_8)) + "\n";
    }

    private Manifest read(String text) throws IOException {
        Files.writeString(folder.resolve("manifest"), text);
        return Manifest.read(folder);
    }
}
