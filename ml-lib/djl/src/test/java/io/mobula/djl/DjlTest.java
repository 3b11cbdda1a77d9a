package io.mobula.djl;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DjlTest {
    @TempDir
    private Path folder;

    static final class Start {
        private Start() {}

        static void main() {
            String message = assertThrows(DjlException.class, Djl::engine).getMessage();
            System.out.println(message + " tracking off: " + Boolean.getBoolean("OPT_OUT_TRACKING") + ", offline: "
                    + Boolean.getBoolean("ai.djl.offline"));
        }
    }

    /** DJL starts once in a JVM, so this takes a new one. It inherits the variables that keep DJL off the network. */
    private String startWithout(String jar) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains(jar))
                .collect(Collectors.joining(File.pathSeparator));
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-DDJL_CACHE_DIR=" + folder,
                        "-cp",
                        classPath,
                        Start.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the JVM did not end");
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void namesTheMissingEngineAndSwitchesTelemetryOff() throws Exception {
        String said = startWithout("pytorch-");
        assertTrue(said.contains("not on the class path. Add ai.djl.pytorch:pytorch-engine:0."), said);
        assertTrue(said.contains("[DJL_ENGINE_MISSING] tracking off: true, offline: true"), said);
    }

    @Test
    @NeedsPyTorch
    void namesTheMissingNativeLibraryInsteadOfDownloadingIt() throws Exception {
        String said = startWithout("pytorch-native-cpu");
        assertTrue(said.contains("Offline mode is enabled"), said);
        assertTrue(said.contains("ai.djl.pytorch:pytorch-native-cpu with the classifier"), said);
        assertFalse(said.contains("Exception in thread"), said);
    }
}
