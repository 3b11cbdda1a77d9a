package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * An installation of PostgreSQL, for DBOS.
 *
 * @param programs the folder with {@code initdb} and {@code postgres}
 */
record PostgresServer(Path programs, String version) {
    private static final CondaPackage PACKAGE =
            new CondaPackage("PostgreSQL", "postgresql", "18.6", "initdb", "170 MB");
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) ([^ ]+)");

    /** PostgreSQL does not run as root, so it then runs as this user. */
    private static final String UNPRIVILEGED = "nobody";

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    /** Finds or installs the programs, as {@link CondaPackage#find} does. */
    static PostgresServer find(Folders folders) throws IOException, InterruptedException {
        String searchPath = System.getenv().getOrDefault("PATH", "");
        Path programs = PACKAGE.find(searchPath, folders.cache(), System.err::println)
                .toRealPath()
                .getParent();
        String answer;
        try {
            answer = ChildProcess.lastLineOf(command(programs.resolve("postgres"), "--version"));
        } catch (IOException e) {
            if (!IS_ROOT) throw e;
            throw new IOException(
                    "PostgreSQL does not run as root, and cannot be started as the user " + UNPRIVILEGED + ": "
                            + e.getMessage()
                            + ". Measure as another user, or put an installation on the PATH that this user may read.",
                    e);
        }
        return new PostgresServer(programs, PACKAGE.version(programs.resolve("postgres"), answer, VERSION));
    }

    /** Starts a new database on loopback, with a random password. It forces each commit to the disk, as by default. */
    Server start(Path folder) throws IOException, InterruptedException {
        String password = UUID.randomUUID().toString();
        Path passwordFile = Files.writeString(folder.resolve("password"), password);
        if (IS_ROOT) ChildProcess.lastLineOf(List.of("chown", "-R", UNPRIVILEGED, folder.toString()));
        String data = "--pgdata=" + folder.resolve("data");
        ChildProcess.lastLineOf(command(
                programs.resolve("initdb"),
                data,
                "--username=postgres",
                "--pwfile=" + passwordFile,
                "--auth=password", // SCRAM would cost each new connection of a cold JVM tens of milliseconds
                "--locale=C",
                "--encoding=UTF8",
                "--no-sync"));
        int port = HttpLoad.freePort();
        List<String> command = command(
                programs.resolve("postgres"), "-D", "data", "-h", "127.0.0.1", "-k", "", "-p", Integer.toString(port));
        return Server.start(command, Map.of("PGPASSWORD", password), folder, "ready to accept connections")
                .at(port);
    }

    private static List<String> command(Path program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        if (IS_ROOT) {
            String group = ChildProcess.lastLineOf(List.of("id", "-g", UNPRIVILEGED));
            command.addAll(List.of("setpriv", "--reuid", UNPRIVILEGED, "--regid", group, "--clear-groups"));
        }
        command.add(program.toString());
        command.addAll(List.of(arguments));
        return command;
    }
}
