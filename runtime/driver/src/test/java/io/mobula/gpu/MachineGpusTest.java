package io.mobula.gpu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Gpus;
import io.mobula.api.error.StartException;
import io.mobula.core.message.Demand;
import io.mobula.report.GpuUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a script in place of {@code nvidia-smi}. */
class MachineGpusTest {
    private static final String THREE = """
            echo 'WARNING: infoROM is corrupted at gpu 0000:00:04.0'
            echo '0, GPU-aa11, 25, 1024, 15360, Tesla T4'
            echo '1, GPU-bb22, [N/A], 0, 15360, Tesla T4'
            echo '2, GPU-cc33, 0, 0, 24564, NVIDIA GeForce RTX 4090'
            """;

    @TempDir
    Path folder;

    private void install(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("nvidia-smi"), "#!/bin/sh\n" + script);
        assertTrue(file.toFile().setExecutable(true));
    }

    private Map<String, String> environment() {
        return Map.of("PATH", folder.toString());
    }

    private MachineGpus within(String visible, Optional<Double> configured) {
        return MachineGpus.find(Map.of("PATH", folder.toString(), Gpus.VARIABLE, visible), configured);
    }

    private static void assertSays(String part, Optional<String> text) {
        assertTrue(text.orElse("").contains(part), text::toString);
    }

    @Test
    void findsTheDevicesWithinTheVariableAndLabelsACommonType() throws IOException {
        install(THREE);
        MachineGpus all = MachineGpus.find(environment(), Optional.empty());
        assertEquals(List.of("0", "1", "2"), all.ids);
        assertEquals(Optional.empty(), all.type());
        assertEquals(Optional.of("T4"), within("1,0", Optional.empty()).type());
        assertEquals(Optional.of("RTX-4090"), within("GPU-cc", Optional.empty()).type());
        assertEquals(List.of("2"), within("2,7,0", Optional.empty()).ids);
        assertEquals(List.of("1"), within("1,1", Optional.empty()).ids);
        for (String none : List.of("", "-1", "NoDevFiles"))
            assertEquals(0, within(none, Optional.empty()).count());
    }

    @Test
    void theSettingReplacesTheNumberButCannotExceedTheVariable() throws IOException {
        assertEquals(0, MachineGpus.find(environment(), Optional.empty()).count());
        assertEquals(2, MachineGpus.find(environment(), Optional.of(2.0)).count());
        install(THREE);
        assertEquals(List.of("2"), within("2,0", Optional.of(1.0)).ids);
        assertSays(
                "asks for 4 devices, but nvidia-smi lists 3",
                MachineGpus.find(environment(), Optional.of(4.0)).problem());
        assertThrows(StartException.class, () -> within("0", Optional.of(2.0)));
    }

    @Test
    void aProgramThatFailsOrHangsLeavesTheNodeWithoutGpus() throws IOException {
        install("echo 'Driver/library version mismatch'; exit 18");
        assertSays(
                "exit code 18 (Driver/library version mismatch)",
                MachineGpus.find(environment(), Optional.empty()).problem());
        install("exec sleep 600");
        MachineGpus hung = MachineGpus.find(environment(), Optional.empty(), Duration.ofMillis(100));
        assertEquals(0, hung.count());
        assertSays("did not answer", hung.problem());
    }

    @Test
    void figuresAreShownUntilTheProgramFails() throws IOException {
        install(THREE);
        try (var watch = new GpuWatch(within("1,0", Optional.empty()))) {
            Demand reserved = new Demand(List.of(new Demand.Amount("gpu:1", Demand.UNIT / 2)));
            Optional<String> name = Optional.of("Tesla T4");
            Optional<Long> total = Optional.of(15L << 30);
            assertEquals(
                    List.of(
                            new GpuUse("1", name, 0, Optional.empty(), Optional.of(0L), total),
                            new GpuUse("0", name, 0.5, Optional.of(0.25), Optional.of(1L << 30), total)),
                    watch.use(reserved));
            install("exit 1");
            watch.sample();
            assertEquals(
                    new GpuUse("0", name, 0.5, Optional.empty(), Optional.empty(), Optional.empty()),
                    watch.use(reserved).getLast());
            assertSays("exit code 1", watch.fault());
        }
    }
}
