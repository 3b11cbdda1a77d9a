package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A peer that is installed in its own Python environment, and the script that measures it.
 *
 * @param title the peer's name
 * @param version the installed version
 * @param python the interpreter of the environment
 * @param errors the file for the peer's log
 */
record PythonPeer(String title, String version, Path python, Path script, Path errors) {
    /**
     * A release on PyPI.
     *
     * @param requirement the package with its extras, as pip takes it
     * @param size the room that the installation needs
     */
    record Release(String name, String requirement, String version, String size) {
        static Release of(Peer peer) {
            return switch (peer) {
                case RAY -> new Release("Ray", "ray[default,serve,tune]", "2.60.0", "750 MB");
                case DBOS -> new Release("DBOS", "dbos", "3.9.0", "80 MB");
                case TEMPORAL -> new Release("Temporal", "temporalio", "1.35.0", "90 MB");
                case PREFECT -> new Release("Prefect", "prefect", "3.9.1", "270 MB");
                case LUIGI -> new Release("Luigi", "luigi", "3.8.1", "40 MB");
                case DAFT -> new Release("Daft", "daft", "0.7.26", "350 MB");
                case DUCKDB -> new Release("DuckDB", "duckdb", "2.0.1", "70 MB");
                case HAZELCAST, IGNITE, TEMPORAL_JAVA, DBOS_JAVA, PEKKO ->
                    throw new IllegalArgumentException(peer.word() + " is not written in Python");
            };
        }

        String packageName() {
            return requirement.replaceFirst("\\[.*", "");
        }
    }

    /** The peer in the environment of the user's interpreter, or else in the cache. */
    static PythonPeer find(Peer peer, Optional<Path> python, Folders folders) throws IOException, InterruptedException {
        if (python.isEmpty()) return install(peer, folders.cache(), folders.programs(), System.err::println);
        return in(
                peer,
                python.get().toAbsolutePath(),
                folders.programs(),
                Files.createTempFile(folders.work(), peer.word(), ".log"));
    }

    /** Installs the peer's release into the cache unless it is already there. Takes the newest version if that release cannot be installed. */
    private static PythonPeer install(Peer peer, Path cache, Path programs, Consumer<String> progress)
            throws IOException, InterruptedException {
        Release release = Release.of(peer);
        String title = release.name() + " " + release.version();
        Path folder = cache.resolve(peer.word() + "-" + release.version()).toAbsolutePath();
        Path python = folder.resolve("bin/python");
        Path installed = folder.resolve("installed");
        if (!Files.exists(installed)) {
            progress.accept("Installing " + title + " into " + folder + " (once, " + release.size() + ") ...");
            ChildProcess.lastLineOf(List.of("python3", "-m", "venv", folder.toString()));
            try {
                ChildProcess.lastLineOf(pip(python, release.requirement() + "==" + release.version()));
            } catch (IOException notThere) {
                progress.accept(title + " cannot be installed; trying the newest ...");
                ChildProcess.lastLineOf(pip(python, release.requirement()));
            }
            Files.createFile(installed);
        }
        return in(peer, python, programs, folder.resolve("errors.log"));
    }

    private static PythonPeer in(Peer peer, Path python, Path programs, Path errors)
            throws IOException, InterruptedException {
        Release release = Release.of(peer);
        String version = ChildProcess.lastLineOf(List.of(
                python.toString(),
                "-c",
                "from importlib.metadata import version; print(version('" + release.packageName() + "'))"));
        Path script = programs.resolve(peer.word() + "_side.py").toAbsolutePath();
        return new PythonPeer(release.name(), version, python, script, errors);
    }

    private static List<String> pip(Path python, String wanted) {
        return List.of(python.toString(), "-m", "pip", "install", "--quiet", "--disable-pip-version-check", wanted);
    }

    /** Adds packages to the peer's environment, unless it has them. */
    void installAlso(String... requirements) throws IOException, InterruptedException {
        for (String requirement : requirements) ChildProcess.lastLineOf(pip(python, requirement));
    }

    /** The peer's name and installed version. */
    String name() {
        return title + " " + version;
    }

    List<String> command(Path program, List<String> arguments) {
        // -B keeps compiled files out of the folder of the scripts.
        List<String> command = new ArrayList<>(List.of(python.toString(), "-B", program.toString()));
        command.addAll(arguments);
        return command;
    }

    ChildProcess program(String firstArgument, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(command(script, List.of(firstArgument)));
        command.addAll(List.of(arguments));
        return ChildProcess.other(command, errors);
    }

    /** Adds the last line of the peer's log to the exception's message. */
    IOException withLastLogLine(IOException e) throws IOException {
        String last = Files.readAllLines(errors).stream()
                .filter(line -> !line.isBlank())
                .reduce("", (_, line) -> line);
        return new IOException(e.getMessage().strip() + " " + last + " (" + errors + ")", e);
    }

    void measure(Results results, String firstArgument, String... arguments) throws IOException, InterruptedException {
        try (ChildProcess program = program(firstArgument, arguments)) {
            program.measureInto(results);
        } catch (IOException e) {
            throw withLastLogLine(e);
        }
    }
}
