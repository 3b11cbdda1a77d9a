package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.launch.LaunchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/** The real scripts with the classes of this build, laid out like an archive. */
final class ScriptInstallation {
    private ScriptInstallation() {}

    /** Returns the folder of the jars. */
    static Path make(Path home) throws IOException {
        Files.createDirectories(home.resolve("bin"));
        for (String script : List.of("mobula", "bin/common.sh", "bin/find-jdk", "bin/warm.sh"))
            Files.copy(Path.of("../..").resolve(script), home.resolve(script));
        Path lib = Files.createDirectories(home.resolve("dist/lib"));
        List<Path> entries = LaunchPath.split(Product.command().classPath());
        for (Path entry : entries) {
            if (Files.isRegularFile(entry)) Files.copy(entry, lib.resolve(entry.getFileName()));
            else if (Files.isDirectory(entry)) pack(entry, lib.resolve("mobula-" + entries.indexOf(entry) + ".jar"));
        }
        return lib;
    }

    private static void pack(Path classes, Path jar) {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertEquals(0, tool.run(System.out, System.err, "-c0Mf", jar.toString(), "-C", classes.toString(), "."));
    }
}
