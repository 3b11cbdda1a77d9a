package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Providers;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store of a program that lends its values, when that store or {@code /dev/shm} is too small. */
class ProgramStoreProcessIT {
    private static final List<String> UNSHARE = List.of("unshare", "--user", "--map-root-user", "--mount");

    @TempDir
    Path folder;

    private final List<Process> programs = new ArrayList<>();

    @AfterEach
    void stopPrograms() {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
    }

    /** Returns when the program has read all its values. */
    private Process run(List<String> wrapper, String action, boolean hasSmallPlace, boolean hasLargePlace)
            throws IOException {
        var command = new ArrayList<>(wrapper);
        command.addAll(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StoreProgram.class.getName(),
                action));
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("MOBULA_DIR", folder.toString());
        Process program = builder.start();
        programs.add(program);
        BufferedReader lines = program.inputReader();
        assertEquals("small place: " + hasSmallPlace + ", large place: " + hasLargePlace, lines.readLine());
        assertEquals("right: 12", lines.readLine());
        return program;
    }

    private List<Path> spillFolders() throws IOException {
        try (Stream<Path> all = Files.list(folder.resolve("spill"))) {
            return all.toList();
        }
    }

    private void startAnotherProgram() {
        Providers.get()
                .connectWithStore(ConnectOptions.embedded().withDirectory(folder), Bytes.of(0))
                .close();
    }

    @Test
    void theNextStartDeletesTheFilesOfAKilledProgramOnly() throws Exception {
        Process program = run(List.of(), "none", true, true);
        Path own = spillFolders().getFirst();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(own)));
        startAnotherProgram();
        assertTrue(Files.exists(own.resolve("spill-1")));
        program.destroyForcibly().waitFor();
        startAnotherProgram();
        assertEquals(List.of(), spillFolders());
    }

    @ParameterizedTest
    @CsvSource({"16m, none, true", "64k, none, false", "100m, fill, false"})
    void valuesThatSharedMemoryCannotTakeLieInTheProcess(String size, String action, boolean hasSmallPlace)
            throws Exception {
        var wrapper = new ArrayList<>(UNSHARE);
        wrapper.addAll(List.of("sh", "-c", "mount -t tmpfs -o size=" + size + " none /dev/shm && exec \"$@\"", "sh"));
        assumeTrue(canRun(wrapper), "needs namespaces for users and mounts");
        Process program = run(wrapper, action, hasSmallPlace, false);
        program.getOutputStream().close();
        assertEquals(0, program.waitFor());
        assertEquals(List.of(), spillFolders());
    }

    private static boolean canRun(List<String> wrapper) throws InterruptedException {
        try {
            return new ProcessBuilder(Stream.concat(wrapper.stream(), Stream.of("true"))
                                    .toList())
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
