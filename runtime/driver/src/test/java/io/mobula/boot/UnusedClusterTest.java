package io.mobula.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnusedClusterTest {
    @TempDir
    private Path folder;

    @Test
    void aFolderWithoutARunningClusterGivesNoWarning() throws IOException {
        assertEquals(Optional.empty(), UnusedCluster.warning(folder));
        Path state = folder.resolve("supervisor.json");
        Files.writeString(state, "{\"pid\": 1, \"phase\": \"READY\", \"address\": \"127.0.0.1:1\", \"nodes\": []}");
        assertEquals(Optional.empty(), UnusedCluster.warning(folder), "left by a cluster that was killed");
        Files.writeString(state, "{");
        assertEquals(Optional.empty(), UnusedCluster.warning(folder));
    }

    @Test
    void aStrictProgramStaysEmbeddedWhileHostsAreUp() throws IOException {
        Files.writeString(folder.resolve("hosts.address"), "unix:" + folder.resolve("socket"));
        var options =
                new ConnectOptions(Optional.empty(), Optional.empty(), Optional.of(folder), ConnectOptions.Mode.STRICT);
        try (Mobula mobula = Mobula.connect(options)) {
            assertEquals("embedded", mobula.cluster().nodes().getFirst().name());
        }
    }
}
