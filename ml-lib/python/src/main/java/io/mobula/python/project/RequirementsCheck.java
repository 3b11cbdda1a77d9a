package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.python.PythonException;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Asks uv whether a program already runs with the packages that its project names. It changes nothing, and needs no index. */
public final class RequirementsCheck {
    private RequirementsCheck() {}

    /** True also if the project names none, and without uv, which could not build another environment either. */
    public static boolean isMet(Path folder, Optional<Path> script, String interpreter)
            throws IOException, InterruptedException {
        Optional<Path> file = Requirements.fileIn(folder);
        if (file.isEmpty() && script.isPresent() && Requirements.hasHeader(script.get())) file = script;
        if (file.isEmpty()) file = Surroundings.of(folder, System.getenv()).requirements();
        if (file.isEmpty()) return true;
        if (Uv.onPath("uv", System.getenv()).isEmpty()) {
            if (System.getenv("MOBULA_JOB") == null)
                System.err.println("mobula: Workers get this program's packages. To compare them with " + file.get()
                        + ", install uv");
            return true;
        }
        var uv = new Uv(System.getenv(), "The requirements are not met", _ -> {});
        try (var scratch = ProcessGroup.open()) {
            var _ = uv.run(
                    file.get().resolveSibling(""),
                    "pip",
                    "install",
                    "--check",
                    "--offline",
                    "--break-system-packages",
                    "--python",
                    interpreter,
                    "-r",
                    exact(file.get(), uv, scratch.folder()).toString());
            return true;
        } catch (PythonException notMet) {
            System.err.println("mobula: This program's packages do not meet " + file.get()
                    + ", so workers get only those that it names. To send your own, install or correct that file");
            return false;
        }
    }

    /** The file with the versions of its lock, and without {@code mobula}. */
    private static Path exact(Path file, Uv uv, Path scratch) throws IOException, InterruptedException {
        if (file.endsWith("pyproject.toml") && Files.exists(file.resolveSibling("uv.lock"))) {
            String locked = uv.run(
                    file.resolveSibling(""),
                    "export",
                    "--frozen",
                    "--no-hashes",
                    "--no-default-groups",
                    "--no-emit-project");
            return Files.writeString(scratch.resolve("locked.txt"), OwnPackage.outOfList(locked));
        }
        String text = new String(Files.readAllBytes(file), UTF_8);
        String without = file.toString().endsWith(".txt") ? OwnPackage.outOfList(text) : OwnPackage.outOfToml(text);
        return without.equals(text) ? file : Files.writeString(scratch.resolve(file.getFileName()), without);
    }
}
