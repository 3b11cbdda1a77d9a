package io.mobula.bench;

import io.mobula.system.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The program {@code temporal}, which contains Temporal's development server.
 *
 * @param version the version of that server
 */
record TemporalServer(Path program, String version) {
    private static final String PACKAGE = "temporalio-cli";
    private static final String RELEASE = "1.7.0";
    private static final Pattern SERVER_VERSION = Pattern.compile("Server ([^,) ]+)");

    /**
     * Takes the program from the search path. Otherwise installs it into the cache, unless it is already there.
     *
     * @param searchPath the value of {@code PATH}
     */
    static TemporalServer find(String searchPath, Path cache, Consumer<String> progress)
            throws IOException, InterruptedException {
        Optional<Path> own = onPath("temporal", searchPath);
        Path program = own.isPresent() ? own.get() : install(searchPath, cache, progress);
        String answer = ChildProcess.lastLineOf(List.of(program.toString(), "--version"));
        Matcher version = SERVER_VERSION.matcher(answer);
        if (!version.find())
            throw new IOException(program + " is not Temporal's command line program: --version printed '" + answer
                    + "'. Take it off the PATH.");
        return new TemporalServer(program, version.group(1));
    }

    private static Path install(String searchPath, Path cache, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path folder = cache.resolve(PACKAGE + "-" + RELEASE).toAbsolutePath();
        Path installed = folder.resolve("installed");
        if (!Files.exists(installed)) {
            Path micromamba = onPath("micromamba", searchPath)
                    .orElseThrow(() -> new IOException(
                            "Cannot measure Temporal: neither 'temporal' nor 'micromamba' is on the PATH. Install"
                                    + " the Temporal CLI, or micromamba, which then gets it from conda-forge."));
            progress.accept("Installing Temporal's server into " + folder + " (once, 600 MB) ...");
            if (Files.exists(folder)) FileTrees.delete(folder); // left by an interrupted installation
            ChildProcess.lastLineOf(List.of(
                    micromamba.toString(),
                    "create",
                    "--yes",
                    "--quiet",
                    "--prefix",
                    folder.toString(),
                    "--override-channels",
                    "--channel",
                    "conda-forge",
                    PACKAGE + "=" + RELEASE));
            Files.createFile(installed);
        }
        return folder.resolve("bin/temporal");
    }

    private static Optional<Path> onPath(String name, String searchPath) {
        return Stream.of(searchPath.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
