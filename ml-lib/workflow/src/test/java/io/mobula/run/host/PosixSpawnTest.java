package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PosixSpawnTest {
    @TempDir
    Path folder;

    @BeforeEach
    void needsSupport() {
        assumeTrue(PosixSpawn.OF_MACHINE.isPresent());
    }

    private ProcessBuilder builder(String... words) throws IOException {
        var builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectOutput(Files.writeString(folder.resolve("out"), "").toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("WORDS", "a b=c");
        return builder;
    }

    private List<Object> outcome(Process process) throws Exception {
        process.getOutputStream().close();
        try (InputStream errors = process.getErrorStream()) {
            return List.of(
                    process.waitFor(),
                    Files.readString(folder.resolve("out")),
                    new String(errors.readAllBytes(), UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo $0; pwd; env | sort; echo wrong >&2; exit 200",
                "test -p /dev/stdin && cat && ls /proc/self/fd",
                "test $(cut -d' ' -f6 /proc/$$/stat) = $$",
                "exec grep -E 'Sig(Blk|Ign)' /proc/self/status",
                "kill -9 $$"
            })
    void aProgramSeesTheSameAsWithTheHelpers(String code) throws Exception {
        Files.writeString(folder.resolve("script"), "#!/bin/sh\n" + code)
                .toFile()
                .setExecutable(true);
        for (String[] words : new String[][] {{"sh", "-c", code}, {"./script"}}) {
            ProcessBuilder usual = builder(words);
            Launcher.OF_MACHINE.prepare(usual, folder.resolve("launch.sh"));
            assertEquals(
                    outcome(usual.start()),
                    outcome(Launcher.OF_MACHINE.spawn(builder(words)).orElseThrow()));
        }
    }

    @Test
    void unusualProgramsAreLeftToTheHelpers() throws IOException {
        Files.writeString(folder.resolve("plain"), "true").toFile().setExecutable(true);
        for (String[] words : new String[][] {
            {"./plain"}, {"./missing"}, {"echo", "ä"}, {"echo", "a\0b"}, {"echo", "x".repeat(8 << 20)}
        }) assertEquals(Optional.empty(), Launcher.OF_MACHINE.spawn(builder(words)));
    }

    @Test
    void aGroupEndsTheChildrenOfASpawnedProgram() throws Exception {
        for (int i = 0; i < ProcessGroup.STARTS_BEFORE_LINKING; i++)
            try (var group = ProcessGroup.open()) {
                assertEquals(
                        0, outcome(group.startWithoutInput(builder("true"))).getFirst());
            }
        assertTrue(ProcessGroup.LINKED.get().isPresent());
        try (var group = ProcessGroup.open()) {
            Process program = group.startWithoutInput(builder("sh", "-c", "env -i sleep 600 &"));
            assertInstanceOf(SpawnedProcess.class, program).waitFor();
            assertTrue(group.end());
            assertEquals(List.of(0, "", ""), outcome(program)); // a living child would keep the errors open
        }
    }
}
