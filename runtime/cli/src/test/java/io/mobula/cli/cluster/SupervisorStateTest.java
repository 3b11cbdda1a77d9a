package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SupervisorStateTest {
    /** Release {@code f9ca2fbd} wrote these fields, without the one of a later release. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\"later\": {\"a\": [1]},"})
    void theFieldsKeepTheirNamesAndOthersAreSkipped(String later, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("supervisor.json"), """
                {%1$s "pid": 41, "phase": "READY", "address": "127.0.0.1:7400", "nodes": [
                  {%1$s "name": "node-1", "address": "127.0.0.1:7401", "cpus": 2.5, "control": true, "pid": 42,
                   "log": "node-1.log", "installation": "c0ffee"}]}
                """.formatted(later));
        var node = new SupervisorState.Node("node-1", "127.0.0.1:7401", 2.5, true, 42, "node-1.log");
        assertEquals(
                Optional.of(new SupervisorState(41, SupervisorState.Phase.READY, "127.0.0.1:7400", List.of(node))),
                SupervisorState.read(new ClusterFolder(folder)));
    }
}
