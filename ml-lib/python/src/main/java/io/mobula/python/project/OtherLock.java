package io.mobula.python.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A lock that uv has not written. A script turns it into pins, with which uv resolves the project's requirements.
 *
 * @param name {@code pylock.toml} or {@code poetry.lock}. The requirements of Poetry need the script also without a lock
 */
record OtherLock(String name) {
    static final String POETRY = "poetry.lock";
    static final String STANDARD = "pylock.toml";

    private static final String SCRIPT = "/mobula/_snapshot/other_locks.py";
    private static final Pattern PACKAGE = Pattern.compile("(?ms)^\\[\\[packages?]].*?(?=^\\[\\[packages?]]|\\z)");
    private static final Pattern NAME = Pattern.compile("(?m)^name\\s*=\\s*[\"'](.*)[\"']");

    /** The files that the script has written. */
    record Lists(Path wanted, Path pins, String python) {}

    /**
     * @param declared the name of the file with the requirements; empty if the folder has none
     * @param pyproject its text; empty if the folder has none
     */
    static Optional<OtherLock> find(Optional<String> declared, String pyproject, Predicate<String> exists) {
        boolean isOfPoetry = pyproject.contains(Requirements.POETRY_TABLE) || exists.test(POETRY);
        if (declared.equals(Optional.of(Requirements.PYPROJECT))) {
            if (exists.test(Requirements.UV_LOCK) && Requirements.isProject(pyproject)) return Optional.empty();
            if (isOfPoetry) return Optional.of(new OtherLock(POETRY));
        }
        return exists.test(STANDARD) ? Optional.of(new OtherLock(STANDARD)) : Optional.empty();
    }

    /** @param interpreter the program's own, if its packages are only checked */
    Lists convert(Path folder, String declared, Optional<String> interpreter, Uv uv, Path scratch)
            throws IOException, InterruptedException {
        Path script = scratch.resolve("other_locks.py");
        try (InputStream source = Objects.requireNonNull(OtherLock.class.getResourceAsStream(SCRIPT))) {
            Files.copy(source, script);
        }
        var words = new ArrayList<>(List.of("run", "--quiet", "--isolated"));
        interpreter.ifPresent(own -> words.addAll(List.of("--python", own)));
        words.addAll(List.of("--script", script.toString(), interpreter.isPresent() ? "check" : "build"));
        words.addAll(List.of(name, declared, scratch.toString()));
        var _ = uv.run(folder, words.toArray(String[]::new));
        Path wanted = scratch.resolve("wanted.txt");
        Files.writeString(wanted, OwnPackage.outOfList(Files.readString(wanted)));
        return new Lists(wanted, scratch.resolve("pins.txt"), Files.readString(scratch.resolve("python.txt")));
    }

    /** Writes the {@link Environment#LOCK} of the folder, and refuses a lock that does not fit the requirements. */
    void resolve(Path folder, String declared, Lists lists, String python, Uv uv)
            throws IOException, InterruptedException {
        boolean isStandard = name.equals(STANDARD);
        String wanted = isStandard ? declared : lists.wanted.toString();
        Path result = folder.resolve(Environment.LOCK);
        if (!declared.equals(STANDARD)) {
            // Poetry takes each package from one index, whatever other versions the indexes before it have.
            String compile =
                    "pip compile --universal --index-strategy unsafe-first-match --no-header --format pylock.toml";
            var words = new ArrayList<>(List.of(compile.split(" ", -1)));
            words.addAll(List.of(wanted, "-c", lists.pins.toString(), "--python", python, "-o", Environment.LOCK));
            var _ = uv.run(folder, words.toArray(String[]::new));
            if (Files.exists(folder.resolve(name))) {
                Set<String> missing = namesIn(Files.readString(result), entry -> !entry.contains("\nmarker = "));
                missing.removeAll(namesIn(Files.readString(folder.resolve(name)), _ -> true));
                if (!missing.isEmpty())
                    throw uv.failure(name + " lacks " + String.join(", ", missing) + ". Update the lock");
            }
        }
        if (!isStandard) return;
        // It names the files themselves, which may lie in an index that uv does not know.
        Files.writeString(
                result,
                PACKAGE.matcher(Files.readString(folder.resolve(name)))
                        .replaceAll(entry ->
                                nameIn(entry.group()).equals("mobula") ? "" : Matcher.quoteReplacement(entry.group())));
        String target = lists.pins.resolveSibling("packages").toString();
        var _ = uv.run(
                folder,
                "pip",
                "sync",
                "--quiet",
                "--dry-run",
                "--python",
                python,
                "--target",
                target,
                Environment.LOCK);
    }

    /**
     * Whether a lock that uv has resolved has only the source of one of these packages.
     *
     * @param packages as in {@link ProgramSetup#packages}
     */
    static boolean lacksWheelOfAny(String lock, List<String> packages) {
        Set<String> sources = namesIn(lock, entry -> entry.contains("\nsdist = ") && !entry.contains("\nwheels = "));
        return packages.stream().map(one -> normal(one.split("-", 2)[0])).anyMatch(sources::contains);
    }

    private static Set<String> namesIn(String lock, Predicate<String> counts) {
        var names = new TreeSet<String>();
        for (Matcher entry = PACKAGE.matcher(lock); entry.find(); )
            if (counts.test(entry.group())) names.add(nameIn(entry.group()));
        return names;
    }

    private static String nameIn(String entry) {
        Matcher name = NAME.matcher(entry);
        return name.find() ? normal(name.group(1)) : "";
    }

    static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_.]+", "-");
    }
}
