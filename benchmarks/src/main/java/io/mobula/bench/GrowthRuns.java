package io.mobula.bench;

import io.mobula.bench.Results.Role;
import io.mobula.cli.cluster.JvmCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures how rates grow with the number of nodes. Each size is a column, and one {@link GrowthDriver} fills them all. */
record GrowthRuns(Harness bench) {
    static final String PREFIX = "growth";
    static final List<Benchmark> ALL = GrowthLoad.all().stream()
            .flatMap(load -> Figure.allOf(load).stream())
            .toList();

    /** The rows of each load: its rate, and the figures that show what bounds it. */
    enum Figure {
        RATE("rate"),
        IDEAL_RATE("ideal rate"),
        LINK("busiest link"),
        MACHINE_CPU("all cores"),
        PROGRAM_CPU("driver's core");

        private final String title;

        Figure(String title) {
            this.title = title;
        }

        static List<Benchmark> allOf(GrowthLoad load) {
            return Stream.of(values()).map(figure -> figure.of(load)).toList();
        }

        Benchmark of(GrowthLoad load) {
            Unit unit = this == RATE || this == IDEAL_RATE ? load.unit() : Unit.PERCENT;
            return new Benchmark(PREFIX + ": " + load.title() + ", " + title, unit, "");
        }
    }

    static List<Integer> sizes(Timing timing) {
        return timing.equals(Timing.QUICK) ? List.of(1, 3) : List.of(1, 2, 4, 8, 16);
    }

    List<Results> measure() throws InterruptedException {
        List<Results> columns = sizes(bench.timing()).stream()
                .map(nodes -> new Results(nodes == 1 ? "1 node" : nodes + " nodes", Role.MOBULA, System.err))
                .toList();
        bench.attempt(
                new Part(ALL, (_, _) -> {
                    try (DiskFolder folder = DiskFolder.create();
                            var driver = ChildProcess.isolated(command(folder.path()), Map.of(), folder.path())) {
                        for (Results column : columns) read(driver, column);
                    }
                }),
                columns.getFirst());
        return columns;
    }

    private static void read(ChildProcess driver, Results column) throws IOException {
        for (Optional<String> line = driver.line(); line.isPresent(); line = driver.line()) {
            if (line.get().equals(GrowthDriver.SIZE_DONE)) {
                column.endLine();
                return;
            }
            column.addLine(line.get());
        }
        throw driver.failure("The driver has ended before it had measured " + column.system() + ".");
    }

    private List<String> command(Path folder) {
        List<String> arguments = List.of(bench.arguments(folder.toString()));
        JvmCommand own = JvmCommand.small();
        // In its namespace the account is root, but cannot write to the home folder of root.
        List<String> flags = List.of("-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-Duser.home=" + folder);
        var command = new ArrayList<>(LimitedNetwork.ISOLATED);
        command.addAll(new JvmCommand(own.java(), own.classPath(), Optional.empty(), flags)
                .running(GrowthDriver.class.getName(), arguments));
        return command;
    }
}
