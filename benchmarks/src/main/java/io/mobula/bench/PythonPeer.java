package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A peer that is installed in its own Python environment, and the script that measures it.
 *
 * @param title the peer's name
 * @param version the installed version
 * @param python the interpreter of the environment
 * @param work the folder in which its programs run
 */
record PythonPeer(String title, String version, Path python, Path script, Path work) {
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

    /** Installs the peer's release into the cache unless it is already there. Takes the newest version if that release cannot be installed. */
    static PythonPeer install(Peer peer, Folders folders, String... morePackages)
            throws IOException, InterruptedException {
        Release release = Release.of(peer);
        String title = release.name() + " " + release.version();
        Path folder = folders.cache().resolve(peer.word() + "-" + release.version());
        Path python = folder.resolve("bin/python");
        Path installed = folder.resolve("installed");
        if (!Files.exists(installed)) {
            System.err.println("Installing " + title + " into " + folder + " (once, " + release.size() + ") ...");
            ChildProcess.lastLineOf(List.of("python3", "-m", "venv", folder.toString()));
            try {
                ChildProcess.lastLineOf(pip(python, release.requirement() + "==" + release.version()));
            } catch (IOException notThere) {
                System.err.println(title + " cannot be installed; trying the newest ...");
                ChildProcess.lastLineOf(pip(python, release.requirement()));
            }
            Files.createFile(installed);
        }
        for (String requirement : morePackages) ChildProcess.lastLineOf(pip(python, requirement));
        return in(peer, python, folders);
    }

    /** The peer in the environment of this interpreter. */
    static PythonPeer in(Peer peer, Path python, Folders folders) throws IOException, InterruptedException {
        Release release = Release.of(peer);
        String version = ChildProcess.lastLineOf(List.of(
                python.toString(),
                "-c",
                "from importlib.metadata import version; print(version('" + release.packageName() + "'))"));
        Path script = folders.programs().resolve(peer.word() + "_side.py");
        return new PythonPeer(release.name(), version, python, script, folders.work());
    }

    private static List<String> pip(Path python, String wanted) {
        return List.of(python.toString(), "-m", "pip", "install", "--quiet", "--disable-pip-version-check", wanted);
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

    ChildProcess start(String... arguments) throws IOException {
        return ChildProcess.isolated(command(script, List.of(arguments)), Map.of(), work);
    }
}
