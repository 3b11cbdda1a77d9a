package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that names the packages of a project.
 *
 * @param name {@code pyproject.toml}, {@code requirements.txt}, or a script with a header as in PEP 723
 */
record Requirements(String name) {
    private static final String PYPROJECT = "pyproject.toml";
    private static final String LIST = "requirements.txt";
    private static final String VERSION = ".python-version";
    private static final String UV_LOCK = "uv.lock";

    /** The files that decide the environment. */
    static final List<String> FILES = List.of(PYPROJECT, LIST, VERSION, UV_LOCK, "uv.toml");

    private static final Pattern HEADER = Pattern.compile("(?m)^# /// script\\R(#.*\\R)*?# ///$");
    private static final Pattern PROJECT_TABLE = Pattern.compile("(?m)^\\s*\\[project]");
    private static final Pattern DEPENDENCIES = Pattern.compile("(?m)^\\s*dependencies\\s*=\\s*\\[\\s*[^]\\s]");
    private static final int MIN_MINOR_VERSION = 10;

    /** The version of Python, and the exact packages in the format of PEP 751. */
    record Lock(String python, String text) {}

    /** Empty if the project names no packages. */
    static Optional<Requirements> find(Path project, SortedMap<String, Archive.File> files) {
        String pyproject = text(files, PYPROJECT);
        boolean isProject = PROJECT_TABLE.matcher(pyproject).find();
        // Many projects have a pyproject.toml only for their name and their tools.
        boolean decides =
                files.containsKey(UV_LOCK) || DEPENDENCIES.matcher(pyproject).find();
        if (isProject && (decides || !files.containsKey(LIST))) return Optional.of(new Requirements(PYPROJECT));
        if (files.containsKey(LIST)) return Optional.of(new Requirements(LIST));
        if (pyproject.contains("[tool.poetry.dependencies]"))
            throw ProjectFiles.refusal(
                    project, "uv does not read [tool.poetry.dependencies]. Add a " + LIST + ", or name an interpreter");
        var scripts = new TreeMap<String, String>();
        for (String name : files.keySet()) {
            if (!name.endsWith(".py") || name.contains("/")) continue;
            Matcher header = HEADER.matcher(text(files, name));
            if (header.find()) scripts.putIfAbsent(header.group(), name);
        }
        if (scripts.size() > 1)
            throw ProjectFiles.refusal(
                    project,
                    "the headers of "
                            + String.join(
                                    " and ", scripts.values().stream().sorted().toList())
                            + " name different requirements. Make one script the project, or add a " + LIST);
        return scripts.values().stream().findFirst().map(Requirements::new);
    }

    private static String text(SortedMap<String, Archive.File> files, String name) {
        Archive.File file = files.get(name);
        return file == null ? "" : new String(file.bytes(), UTF_8);
    }

    /** Works on a copy, so that uv writes nothing into the user's folder, and needs only files that travel. */
    Lock resolve(SortedMap<String, Archive.File> files, Uv uv) throws IOException, InterruptedException {
        try (var scratch = ProcessGroup.open()) {
            Path copy = scratch.folder().toRealPath().resolve("project");
            Archive.write(files, copy);
            String found = name.endsWith(".py")
                    ? uv.run(copy, "python", "find", "--show-version", "--script", "./" + name)
                    : uv.run(copy, "python", "find", "--show-version", "--system");
            String[] version = found.strip().split("\\D+", -1);
            if (Integer.parseInt(version[1]) < MIN_MINOR_VERSION)
                throw uv.failure("uv has chosen Python " + found.strip() + ", and Mobula needs 3." + MIN_MINOR_VERSION
                        + " or later. Name a later one in a file " + VERSION);
            String python = text(files, VERSION)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .findFirst()
                    .orElse(version[0] + "." + version[1]);
            var _ = uv.run(copy, arguments(files, python));
            return new Lock(python, Environment.portable(Files.readString(copy.resolve(Environment.LOCK)), copy));
        }
    }

    private String[] arguments(SortedMap<String, Archive.File> files, String python) {
        var words = new ArrayList<>(
                switch (name) {
                    case LIST -> List.of("pip", "compile", "--universal", LIST);
                    case PYPROJECT -> List.of("export", "--no-default-groups", "--no-emit-project");
                    default -> List.of("export", "--script", "./" + name);
                });
        if (!name.equals(LIST) && files.containsKey(name.equals(PYPROJECT) ? UV_LOCK : name + ".lock"))
            words.add("--locked");
        words.addAll(List.of("--python", python, "--no-header", "--format", "pylock.toml", "-o", Environment.LOCK));
        return words.toArray(String[]::new);
    }
}
