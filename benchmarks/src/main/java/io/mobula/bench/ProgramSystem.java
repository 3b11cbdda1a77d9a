package io.mobula.bench;

import static io.mobula.bench.WholeProgram.ACTOR_CALLS;
import static io.mobula.bench.WholeProgram.BACK_TO_BACK;
import static io.mobula.bench.WholeProgram.CHAIN;
import static io.mobula.bench.WholeProgram.COMMANDS;
import static io.mobula.bench.WholeProgram.COMPUTING_TASKS;
import static io.mobula.bench.WholeProgram.LIST_RUNS;
import static io.mobula.bench.WholeProgram.MANY_TASKS;
import static io.mobula.bench.WholeProgram.MAP;
import static io.mobula.bench.WholeProgram.ONE_TASK;
import static io.mobula.bench.WholeProgram.SMALL_ITEMS;
import static io.mobula.bench.WholeProgram.TASKS;
import static io.mobula.bench.WholeProgram.TASKS_IN_TURN;

import io.mobula.bench.Results.Role;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * One column of the table of whole programs: a system, and a way to start programs on it.
 *
 * @param programs those that it can run
 * @param warmUp the program that runs first on the new server, and is not measured
 */
record ProgramSystem(
        String name,
        Role role,
        List<WholeProgram> programs,
        WholeProgram warmUp,
        Server.Starter server,
        Launcher launcher) {
    private static final int REPORTS_PER_TRIAL = 10;

    @FunctionalInterface
    interface Launcher {
        /** The command line of a program, for the server at this address. */
        List<String> command(WholeProgram program, int size, String address);
    }

    /** The same work in one JVM without any system, which no system can beat. */
    static ProgramSystem plainJava(Folders folders) throws IOException {
        var jar = ProgramJar.compile(
                folders, "plain", List.of(), "whole/Work.java", "whole/MonteCarlo.java", "whole/PlainJava.java");
        return new ProgramSystem(
                "plain Java",
                Role.LIMIT,
                List.of(
                        ONE_TASK,
                        TASKS,
                        MANY_TASKS,
                        TASKS_IN_TURN,
                        COMPUTING_TASKS,
                        SMALL_ITEMS,
                        ACTOR_CALLS,
                        MAP,
                        CHAIN,
                        COMMANDS),
                ONE_TASK,
                folder -> new Server(folder.toString(), Map.of(), () -> {}),
                (program, size, folder) ->
                        jar.command(List.of(), List.of("PlainJava", program.word(), Integer.toString(size), folder)));
    }

    /** Mobula twice: with programs that plain {@code java} starts, and with those that the command {@code mobula} starts. */
    static List<ProgramSystem> mobula(Folders folders) throws IOException {
        return mobula(folders, node(Map.of()));
    }

    static List<ProgramSystem> mobula(Folders folders, Server.Starter node) throws IOException {
        var jar = ProgramJar.compile(
                folders,
                "mobula",
                List.of(folders.root().resolve("dist/lib")),
                "whole/Work.java",
                "whole/MonteCarlo.java",
                "whole/MobulaTasks.java",
                "whole/MobulaSteps.java",
                "Sweep.java",
                "Serving.java");
        List<WholeProgram> all = List.of(WholeProgram.values());
        List<WholeProgram> inJava = new ArrayList<>(all);
        inJava.removeAll(List.of(COMMANDS, LIST_RUNS));
        Launcher byJava = (program, size, _) -> jar.command(List.of(), mobulaArguments(program, size, folders));
        Launcher byCommand = (program, size, _) -> {
            List<String> command =
                    new ArrayList<>(List.of(folders.root().resolve("mobula").toString()));
            if (inJava.contains(program))
                command.addAll(List.of("run", "-cp", jar.file().toString()));
            command.addAll(mobulaArguments(program, size, folders));
            // It would end the warm JVM of the other programs, and get new JVMs from then on.
            if (program == WholeProgram.DEPLOYMENT) command.addAll(0, List.of("env", "MOBULA_WARM=off"));
            return command;
        };
        Server.Starter warm = folder -> WarmJvms.beside(
                node.start(folder),
                folder,
                List.of(byCommand.command(ONE_TASK, 1, ""), byCommand.command(LIST_RUNS, 1, "")));
        return List.of(
                new ProgramSystem("Mobula by java", Role.MOBULA, inJava, ONE_TASK, node, byJava),
                new ProgramSystem("Mobula by mobula run", Role.MOBULA, all, ONE_TASK, warm, byCommand));
    }

    /** The main class or the subcommand, with its arguments. */
    private static List<String> mobulaArguments(WholeProgram program, int size, Folders folders) {
        String count = Integer.toString(size);
        return switch (program) {
            case ONE_TASK, BACK_TO_BACK, TASKS, MANY_TASKS, TASKS_IN_TURN, COMPUTING_TASKS, SMALL_ITEMS, ACTOR_CALLS ->
                List.of("MobulaTasks", program.word(), count);
            case MAP, CHAIN -> List.of("MobulaSteps", program.word(), count);
            case SWEEP -> List.of("Sweep", count, Integer.toString(REPORTS_PER_TRIAL), "1");
            case DEPLOYMENT -> List.of("Serving", "0");
            case COMMANDS ->
                List.of(
                        "workflow",
                        "run",
                        folders.programs().resolve("whole/commands.yaml").toString(),
                        "{\"items\": " + IntStream.range(0, size).boxed().toList() + "}");
            case LIST_RUNS -> List.of("runs");
            case MONTE_CARLO, LARGE_MONTE_CARLO -> List.of("MobulaTasks", program.word(), count);
            case PARAMETER_SERVER,
                    XGBOOST_TASKS,
                    XGBOOST_TUNER,
                    LARGE_PARAMETER_SERVER,
                    LARGE_XGBOOST_TASKS,
                    LARGE_XGBOOST_TUNER -> throw new IllegalArgumentException(program + " is written in Python");
        };
    }

    static Server.Starter node(Map<String, String> variables) {
        return folder -> {
            var cluster = LocalCluster.startIn(folder, 1, Runtime.getRuntime().availableProcessors(), variables);
            return new Server(cluster.nodes().getFirst().address(), cluster.environment(), cluster::close);
        };
    }

    /** A node of another clone. */
    static Server.Starter nodeOf(Path clone, Map<String, String> variables) {
        return folder -> {
            Path dir = folder.resolve("cluster");
            String cpus = Integer.toString(Runtime.getRuntime().availableProcessors());
            var command = new ArrayList<>(List.of(clone.resolve("mobula").toString(), "cluster", "up", "--foreground"));
            command.addAll(List.of("--nodes", "1", "--cpus", cpus, "--dir", dir.toString()));
            Server.Ready node = Server.start(command, variables, folder, LocalCluster.UP);
            String address =
                    SupervisorState.read(new ClusterFolder(dir)).orElseThrow().address();
            return new Server(address, Map.of("MOBULA_ADDRESS", address, "MOBULA_DIR", dir.toString()), node.process());
        };
    }

    static ProgramSystem of(Peer peer, Harness bench) throws IOException, InterruptedException {
        if (peer.isJava()) return JavaPeer.install(peer, bench.folders()).wholePrograms();
        PythonPeer ray = bench.python(peer);
        Server.Starter head = folder -> {
            Map<String, String> shared = Map.of("BENCH_RAY_HOME", folder.toString(), "RAY_AUTH_MODE", "token");
            return Server.start(ray.command(ray.script(), List.of("head")), shared, folder, Server.READY)
                    .at(line -> line.substring(line.lastIndexOf(' ') + 1));
        };
        Path script = ray.script().resolveSibling("ray_programs.py");
        return new ProgramSystem(
                ray.name(),
                Role.PEER,
                Peer.RAY.programs(),
                ONE_TASK,
                head,
                (program, size, address) ->
                        ray.command(script, List.of(program.word(), Integer.toString(size), address)));
    }
}
