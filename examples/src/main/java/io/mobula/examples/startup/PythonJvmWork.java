package io.mobula.examples.startup;

import io.mobula.api.Mobula;
import io.mobula.python.project.InstalledPackages;
import io.mobula.python.project.RequirementsCheck;
import io.mobula.python.remote.ProgramMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Takes the place of the JVM of {@code mobula.init()} while {@code bin/make-aot} records its cache. That JVM has only one
 * session, and the Python program uses an embedded one. So this class first does a driver's work on a cluster.
 */
public final class PythonJvmWork {

    private PythonJvmWork() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        readRequirements();
        try (Mobula mobula = Mobula.connect()) {
            CommonWork.runOn(mobula, "node-1");
            var _ = LibraryWork.tune(mobula, "of-driver");
        }
        ProgramMain.main(arguments);
    }

    /** Loads the parser of TOML. The file names no package, so uv does not run. */
    private static void readRequirements() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("mobula-startup");
        Path file = Files.writeString(
                folder.resolve("pyproject.toml"),
                "[project]\nname = \"a\"\ndependencies = []\n[[tool.b]]\nc = {d = 1, e = true}\n");
        var _ = RequirementsCheck.of(List.of(folder), Optional.empty(), "python3", InstalledPackages.NONE);
        Files.delete(file);
        Files.delete(folder);
    }
}
