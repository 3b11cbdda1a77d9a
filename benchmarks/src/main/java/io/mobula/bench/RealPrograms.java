package io.mobula.bench;

import static io.mobula.bench.WholeProgram.LARGE_MONTE_CARLO;
import static io.mobula.bench.WholeProgram.MONTE_CARLO;

import io.mobula.bench.Harness.Measurement;
import io.mobula.bench.ProgramSystem.Launcher;
import io.mobula.bench.Results.Role;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Times whole programs that do real work. The systems take turns, and each must print their results. */
record RealPrograms(Harness bench, Folders folders) {
    static final String PREFIX = "real";
    static final List<Benchmark> ALL = WholeProgram.benchmarksOf(WholeProgram.REAL);

    private static final String ON_MOBULA = "on_mobula.py";
    private static final List<WholeProgram> IN_JAVA = List.of(MONTE_CARLO, LARGE_MONTE_CARLO);
    private static final List<WholeProgram> IN_PYTHON = WholeProgram.REAL.stream()
            .filter(program -> !IN_JAVA.contains(program))
            .toList();

    /** The programs for which this is the best peer in their language. */
    static List<WholeProgram> of(Peer peer) {
        if (peer == Peer.IGNITE) return IN_JAVA;
        return peer == Peer.RAY ? IN_PYTHON : List.of();
    }

    Measurement install() throws IOException, InterruptedException {
        Bench.Options options = bench.options();
        PythonPeer ray = bench.python(Peer.RAY, "cloudpickle", "xgboost-cpu");
        copyScripts(folders);
        var systems = new ArrayList<>(List.of(plain(ray.python()), mobula(ray.python())));
        if (options.earlier().isPresent()) systems.add(earlier(options.earlier().get(), ray.python()));
        for (Peer peer : bench.section().peers()) systems.add(peer(peer, ray));
        var printed = new PrintedResults();
        List<ProgramTimer> timers = systems.stream()
                .map(system -> new ProgramTimer(system, options.timing(), bench.guard(), printed))
                .toList();
        return new ProgramRounds(timers, WholeProgram.REAL, bench.section().benchmarks(), options.rounds())::run;
    }

    /** Within the clone, Mobula would take the requirements of its own {@code pyproject.toml} for the scripts. */
    private static void copyScripts(Folders folders) throws IOException {
        Path scripts = Files.createDirectory(scripts(folders));
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(folders.programs().resolve("real"), "*.py")) {
            for (Path script : all) Files.copy(script, scripts.resolve(script.getFileName()));
        }
        Files.copy(folders.programs().resolve("ray_settings.py"), scripts.resolve("ray_settings.py"));
    }

    private static Path scripts(Folders folders) {
        return folders.work().resolve("real");
    }

    private ProgramSystem plain(Path python) throws IOException {
        ProgramSystem java = ProgramSystem.plainJava(folders);
        Launcher launcher = withScript(java, python, "on_threads.py", folders);
        return new ProgramSystem(
                "plain Java or Python", java.role(), WholeProgram.REAL, java.warmUp(), java.server(), launcher);
    }

    private ProgramSystem mobula(Path python) throws IOException {
        return onMobula("Mobula", Role.MOBULA, folders, ProgramSystem.node(variablesFor(python)), python);
    }

    private ProgramSystem earlier(Path clone, Path python) throws IOException {
        Path work = Files.createDirectory(folders.work().resolve("earlier"));
        var ofClone = new Folders(clone, folders.programs(), folders.cache(), work);
        copyScripts(ofClone);
        // This release's script may use calls that the earlier one lacks.
        Path own = clone.resolve("benchmarks/programs/real").resolve(ON_MOBULA);
        if (Files.exists(own))
            Files.copy(own, scripts(ofClone).resolve(ON_MOBULA), StandardCopyOption.REPLACE_EXISTING);
        Server.Starter node = ProgramSystem.nodeOf(clone, variablesFor(python));
        return onMobula(String.valueOf(clone.getFileName()), Role.EARLIER, ofClone, node, python);
    }

    private static Map<String, String> variablesFor(Path python) {
        return Map.of("PATH", python.getParent() + File.pathSeparator + System.getenv("PATH"));
    }

    private ProgramSystem onMobula(String name, Role role, Folders ofClone, Server.Starter node, Path python)
            throws IOException {
        ProgramSystem java = ProgramSystem.mobula(ofClone, node).getLast();
        Launcher launcher = withScript(java, python, ON_MOBULA, ofClone);
        return new ProgramSystem(name, role, WholeProgram.REAL, java.warmUp(), java.server(), launcher);
    }

    private ProgramSystem peer(Peer peer, PythonPeer ray) throws IOException, InterruptedException {
        ProgramSystem whole = ProgramSystem.of(peer, bench);
        Launcher launcher = peer.isJava() ? whole.launcher() : withScript(whole, ray.python(), "on_ray.py", folders);
        return new ProgramSystem(whole.name(), whole.role(), of(peer), whole.warmUp(), whole.server(), launcher);
    }

    /** Starts the real programs in Python from this script, and all others as the system does. */
    private Launcher withScript(ProgramSystem system, Path python, String script, Folders ofClone) {
        return (program, size, address) -> IN_PYTHON.contains(program)
                ? List.of(
                        "env",
                        "PYTHONPATH=" + ofClone.pythonPackage(),
                        python.toString(),
                        scripts(ofClone).resolve(script).toString(),
                        program.word(),
                        Integer.toString(size),
                        address)
                : system.launcher().command(program, size, address);
    }
}
