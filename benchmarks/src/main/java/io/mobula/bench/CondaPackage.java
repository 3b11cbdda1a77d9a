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
 * A package of conda-forge with the server of a peer.
 *
 * @param title the name of the software, for messages
 * @param program the file in the package's folder {@code bin}
 */
record CondaPackage(String title, String name, String release, String program, String size) {
    /**
     * Takes the program from the search path. Otherwise installs the package into the cache, unless it is already there.
     *
     * @param searchPath the value of {@code PATH}
     */
    Path find(String searchPath, Path cache, Consumer<String> progress) throws IOException, InterruptedException {
        Optional<Path> own = onPath(program, searchPath);
        if (own.isPresent()) return own.get();
        Path folder = cache.resolve(name + "-" + release).toAbsolutePath();
        Path installed = folder.resolve("installed");
        if (!Files.exists(installed)) {
            Path micromamba = onPath("micromamba", searchPath)
                    .orElseThrow(() -> new IOException("Cannot start " + title + ": neither '" + program
                            + "' nor 'micromamba' is on the PATH. Install " + title
                            + ", or micromamba, which then gets it from conda-forge."));
            progress.accept("Installing " + title + " into " + folder + " (once, " + size + ") ...");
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
                    name + "=" + release));
            Files.createFile(installed);
        }
        return folder.resolve("bin").resolve(program);
    }

    /**
     * Finds the version in what a program has printed for {@code --version}.
     *
     * @param pattern its first group is the version
     */
    String version(Path program, String answer, Pattern pattern) throws IOException {
        Matcher version = pattern.matcher(answer);
        if (version.find()) return version.group(1);
        throw new IOException(
                program + " is not " + title + ": --version printed '" + answer + "'. Take it off the PATH.");
    }

    private static Optional<Path> onPath(String name, String searchPath) {
        return Stream.of(searchPath.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, name).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
