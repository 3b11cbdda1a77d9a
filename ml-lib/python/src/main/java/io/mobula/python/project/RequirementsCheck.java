package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.python.PythonException;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Asks uv whether a program already runs with the packages that its project names. It changes nothing, and needs no index. */
public final class RequirementsCheck {
    /** A program that comes from Ray often still names it. Mobula takes its place. */
    private static final Pattern RAY = Pattern.compile("(?m)(?<=^|[\"'])ray(?![\\w.-])");

    private RequirementsCheck() {}

    public enum Result {
        MET,
        /** The requirements allow each installed version, but name further packages. */
        LACKS_PACKAGES,
        /** They name another version, or have a lock. */
        UNMET
    }

    /** @param file the requirements, or the lock if they have none of their own */
    private record Found(Path file, Optional<OtherLock> otherLock) {}

    /** The folders whose files may name a script's packages, from its own to the top of its project or repository. */
    public static List<Path> folders(Path code, Path top) throws IOException {
        var folders = new LinkedHashSet<>(List.of(code));
        for (Path outer = code; outer != null && outer.startsWith(top); outer = outer.getParent()) folders.add(outer);
        folders.addAll(Surroundings.of(code, System.getenv()).folders());
        return List.copyOf(folders);
    }

    /**
     * They are also met if the project names none, if its {@code pyproject.toml} cannot be read, and without uv. No other
     * environment could be built then.
     *
     * @param folders from {@link #folders}
     */
    public static Result of(List<Path> folders, Optional<Path> script, String interpreter, InstalledPackages installed)
            throws IOException, InterruptedException {
        Optional<Found> found;
        try {
            found = find(folders, script);
        } catch (PythonException unreadable) {
            System.err.println("mobula: Workers get this program's packages. " + unreadable.getMessage());
            return Result.MET;
        }
        if (found.isEmpty()) return Result.MET;
        Path file = found.get().file;
        Optional<OtherLock> lock = found.get().otherLock;
        Path shown = lock.map(one -> file.resolveSibling(one.name()))
                .filter(Files::exists)
                .orElse(file);
        if (!hasUv()) {
            if (System.getenv("MOBULA_JOB") == null)
                System.err.println(
                        "mobula: Workers get this program's packages. To compare them with " + shown + ", install uv");
            return Result.MET;
        }
        var uv = new Uv(System.getenv(), "The requirements are not met", _ -> {});
        Path top = file.resolveSibling("");
        try (var scratch = ProcessGroup.open()) {
            List<String> words = checkIn(interpreter);
            if (lock.isPresent()) {
                OtherLock.Lists lists = lock.get()
                        .convert(top, top.relativize(file).toString(), Optional.of(interpreter), uv, scratch.folder());
                words.addAll(
                        List.of(lists.wanted().toString(), "-c", lists.pins().toString()));
            } else words.add(exact(file, uv, scratch.folder()).toString());
            var _ = uv.run(top, words.toArray(String[]::new));
            return Result.MET;
        } catch (PythonException notMet) {
            System.err.println(
                    "mobula: This program's packages do not meet " + shown
                            + ", so workers get the versions that it names. To send only your own, install or correct that file");
            boolean isList = lock.isEmpty() && file.toString().endsWith(".txt");
            return isList && allows(installed, file, interpreter, uv) ? Result.LACKS_PACKAGES : Result.UNMET;
        }
    }

    /** uv's arguments, before the file. */
    private static List<String> checkIn(String interpreter) {
        return new ArrayList<>(List.of(
                "pip", "install", "--check", "--offline", "--break-system-packages", "--python", interpreter, "-r"));
    }

    private static boolean allows(InstalledPackages installed, Path list, String interpreter, Uv uv)
            throws IOException, InterruptedException {
        try (var scratch = ProcessGroup.open()) {
            String text = new String(Files.readAllBytes(exact(list, uv, scratch.folder())), UTF_8);
            List<String> words = checkIn(interpreter);
            words.add(Files.writeString(scratch.folder().resolve("installed.txt"), installed.linesAbout(text))
                    .toString());
            var _ = uv.run(list.resolveSibling(""), words.toArray(String[]::new));
            return true;
        } catch (PythonException otherVersion) {
            return false;
        }
    }

    public static boolean hasUv() {
        return Uv.onPath("uv", System.getenv()).isPresent();
    }

    private static Optional<Found> find(List<Path> folders, Optional<Path> script) throws IOException {
        Optional<Found> found = findIn(folders.getFirst());
        if (found.isEmpty() && script.isPresent() && Requirements.hasHeader(script.get()))
            found = Optional.of(new Found(script.get(), Optional.empty()));
        for (Path outer : folders.subList(1, folders.size())) if (found.isEmpty()) found = findIn(outer);
        return found;
    }

    private static Optional<Found> findIn(Path folder) throws IOException {
        Pyproject pyproject = Pyproject.withPackagesIn(folder);
        Optional<Path> file = Requirements.fileIn(folder)
                .or(() -> Optional.of(folder.resolve(Requirements.PYPROJECT)).filter(_ -> pyproject.isOfPoetry()));
        Optional<OtherLock> lock = OtherLock.find(
                file.map(one -> folder.relativize(one).toString()),
                pyproject,
                name -> Files.exists(folder.resolve(name)));
        return file.or(() -> lock.map(one -> folder.resolve(one.name()))).map(one -> new Found(one, lock));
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
        String ported = RAY.matcher(text).replaceAll("mobula");
        String without = file.toString().endsWith(".txt")
                ? OwnPackage.outOfList(ported)
                : OwnPackage.outOfToml(file.toString(), ported);
        return without.equals(text) ? file : Files.writeString(scratch.resolve(file.getFileName()), without);
    }
}
