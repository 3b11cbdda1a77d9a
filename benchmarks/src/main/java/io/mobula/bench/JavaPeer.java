package io.mobula.bench;

import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A peer whose programs are written in Java. Its libraries are fetched into the cache, and are no part of Mobula's build.
 *
 * @param name the peer's name and version
 */
record JavaPeer(String name, Peer peer, ProgramJar jar, List<String> flags, String mainClass, Server.Starter server) {
    private static final Library HAZELCAST = new Library("com.hazelcast", "hazelcast", "5.7.0");
    private static final Library IGNITE = new Library("org.apache.ignite", "ignite-core", "2.18.0");
    private static final Library TEMPORAL = new Library("io.temporal", "temporal-sdk", "1.38.0");
    private static final Library DBOS = new Library("dev.dbos", "transact", "1.1.0-m6");

    /** A server's heap has a fixed size and is touched at the start, so that no program waits for its growth. */
    private static final List<String> SERVER_HEAP = List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch");

    record Library(String group, String artifact, String version) {
        /** Returns the folder with this library and its dependencies. Fetches them unless they are in the cache. */
        Path install(Folders folders) throws IOException, InterruptedException {
            return install(List.of(this), folders);
        }

        /** The same for libraries that are used together. The first names the folder, and its versions count. */
        static Path install(List<Library> all, Folders folders) throws IOException, InterruptedException {
            Library first = all.getFirst();
            Path folder = folders.cache().resolve(first.artifact + "-" + first.version);
            Path installed = folder.resolve("installed");
            if (!Files.exists(installed)) {
                System.err.println(
                        "Installing " + first.artifact + " " + first.version + " into " + folder + " (once) ...");
                Path pom = Files.writeString(Files.createDirectories(folder).resolve("pom.xml"), pom(all));
                ChildProcess.lastLineOf(List.of(
                        folders.root().resolve("mvnw").toString(),
                        "--batch-mode",
                        "--quiet",
                        "--file",
                        pom.toString(),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies",
                        "-DoutputDirectory=" + folder));
                Files.createFile(installed);
            }
            return folder;
        }

        private static String pom(List<Library> all) {
            String dependencies = all.stream()
                    .map(each ->
                            "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                                    .formatted(each.group, each.artifact, each.version))
                    .collect(Collectors.joining());
            return """
                    <project>
                      <modelVersion>4.0.0</modelVersion>
                      <groupId>io.mobula.bench</groupId><artifactId>peer</artifactId><version>1</version>
                      <dependencies>%s</dependencies>
                    </project>
                    """.formatted(dependencies);
        }
    }

    /** Fetches the peer's libraries and its server, and compiles its programs. */
    static JavaPeer install(Peer peer, Folders folders) throws IOException, InterruptedException {
        return switch (peer) {
            case HAZELCAST -> grid(peer, "Hazelcast", HAZELCAST, folders);
            case IGNITE -> grid(peer, "Ignite", IGNITE, folders);
            case TEMPORAL_JAVA -> {
                var server = TemporalServer.find(folders);
                String name = "Temporal " + server.version() + " (Java SDK " + TEMPORAL.version() + ")";
                yield durable(name, peer, "TemporalSteps", TEMPORAL.install(folders), server::start, folders);
            }
            case DBOS_JAVA -> {
                var server = PostgresServer.find(folders);
                String name = "DBOS for Java " + DBOS.version() + " (PostgreSQL " + server.version() + ")";
                yield durable(name, peer, "DbosSteps", DBOS.install(folders), server::start, folders);
            }
            case RAY, DBOS, TEMPORAL, PREFECT, LUIGI, DAFT, DUCKDB, PEKKO ->
                throw new IllegalArgumentException(peer.word() + " has no whole programs in Java");
        };
    }

    /** A peer whose server is a JVM that has the classes of the programs. */
    private static JavaPeer grid(Peer peer, String title, Library library, Folders folders)
            throws IOException, InterruptedException {
        var jar = ProgramJar.compile(
                folders,
                peer.word(),
                List.of(library.install(folders)),
                "whole/Work.java",
                "whole/MonteCarlo.java",
                "whole/" + title + "Tasks.java",
                "whole/" + title + "Server.java");
        List<String> flags = List.of("@" + folders.programs().resolve("whole/" + peer.word() + ".options"));
        List<String> serverFlags = new ArrayList<>(flags);
        serverFlags.addAll(SERVER_HEAP);
        Server.Starter server = folder -> {
            int port = HttpLoad.freePort();
            List<String> command = jar.command(serverFlags, List.of(title + "Server", Integer.toString(port)));
            return Server.start(command, Map.of(), folder, Server.READY).at(port);
        };
        return new JavaPeer(title + " " + library.version(), peer, jar, flags, title + "Tasks", server);
    }

    private static JavaPeer durable(
            String name, Peer peer, String mainClass, Path libraries, Server.Starter server, Folders folders)
            throws IOException {
        var jar = ProgramJar.compile(
                folders,
                peer.word(),
                List.of(libraries),
                "whole/Work.java",
                "whole/PeerSteps.java",
                "whole/" + mainClass + ".java");
        return new JavaPeer(name, peer, jar, List.of(), mainClass, server);
    }

    ProgramSystem wholePrograms() {
        WholeProgram warmUp = peer.programs().contains(WholeProgram.TASKS) ? WholeProgram.TASKS : WholeProgram.CHAIN;
        return new ProgramSystem(name, Role.PEER, peer.programs(), warmUp, server, this::command);
    }

    private List<String> command(WholeProgram program, int size, String address) {
        return jar.command(flags, List.of(mainClass, program.word(), Integer.toString(size), address));
    }

    /** Measures a step and a fan-out after a warm-up, with the workflows of the whole programs. */
    void measureSteps(Harness bench, Results results) throws IOException, InterruptedException {
        Benchmark step = Section.row(DurableRuns.STEP + DurableRuns.EMBEDDED);
        Benchmark fanOut = Section.row(DurableRuns.FAN_OUT + DurableRuns.EMBEDDED);
        try (DiskFolder folder = DiskFolder.create();
                Server running = server.start(folder.path())) {
            if (bench.has(step))
                for (double seconds : secondsPerStep(WholeProgram.CHAIN, bench.timing(), running, folder.path()))
                    results.add(step, seconds * 1e3);
            if (bench.has(fanOut))
                for (double seconds : secondsPerStep(WholeProgram.MAP, bench.timing(), running, folder.path()))
                    results.add(fanOut, 1 / seconds);
        }
    }

    private List<Double> secondsPerStep(WholeProgram program, Timing timing, Server running, Path folder)
            throws IOException, InterruptedException {
        int size = program.size(timing);
        List<String> command = new ArrayList<>(command(program, size, running.address()));
        command.addAll(timing.arguments());
        return ChildProcess.isolated(command, running.environment(), folder).finish().stream()
                .map(line -> Double.parseDouble(line) / size)
                .toList();
    }
}
