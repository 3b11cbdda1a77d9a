package io.mobula.submit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cluster.TestCluster;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's class path has the libraries of the runtime and of the ML libraries, and none of the control API. */
class DriverLibrariesTest {
    private static final List<String> KRYO = List.of("kryo", "minlog", "objenesis", "reflectasm");

    @Test
    void aDriverGetsNoLibraryThatOnlyTheControlApiUses() {
        List<String> needed = libraries(System.getProperty("java.class.path")).toList();

        List<String> others = libraries(DriverCommand.withoutControlApi(TestCluster.CLASS_PATH))
                .filter(name -> !needed.contains(name) && !KRYO.contains(name))
                .toList();

        assertEquals(List.of(), others, "Add these to DriverCommand.CONTROL_API_JAR");
    }

    /** Otherwise the AOT cache of programs would not fit the drivers of submitted jobs. */
    @Test
    void theScriptsPutTheJarsOfADriverFirst(@TempDir Path root) throws Exception {
        Path lib = Files.createDirectories(root.resolve("dist/lib"));
        for (String entry : TestCluster.CLASS_PATH.split(File.pathSeparator, -1))
            if (entry.endsWith(".jar")) Files.createFile(lib.resolve(new File(entry).getName()));
        String script = "root=$0; source ../../bin/common.sh; class_path; joined_by : \"${client_jars[@]}\"";

        Process bash = new ProcessBuilder("bash", "-c", script, root.toString()).start();
        List<String> lines = bash.inputReader(UTF_8).lines().toList();

        assertTrue(DriverCommand.withoutControlApi(lines.getFirst()).startsWith(lines.getLast()), lines::toString);
    }

    /** The names of the jars of other projects, without their versions. */
    private static Stream<String> libraries(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> new File(entry).getName())
                .filter(name -> name.endsWith(".jar") && !name.startsWith("mobula-"))
                .map(name -> name.replaceFirst("-\\d.*", ""));
    }
}
