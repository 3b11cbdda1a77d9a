package io.mobula.bench.chaos;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * Options of the command line of {@link Chaos}.
 *
 * @param losses the percentage of control messages that are dropped
 */
record ChaosOptions(Duration time, int nodes, long seed, int losses) {
    static final String USAGE = """
            Usage: Chaos [--minutes N | --seconds N] [--nodes N] [--seed S] [--losses P]

            Runs tasks, objects and actors on a cluster of its own while nodes are killed and paused and control messages lost, then checks whether anything was lost, doubled or left behind.

              --minutes N  How long the faults last. Default 5.
              --nodes N    Node processes. Default 3; one of them keeps the control log and is left alone.
              --seed S     Seed for the choice of nodes to kill and pause. Default 1.
              --losses P   Percent of the messages between nodes and the control log's leader that get lost. Default 5.
            """;

    private static final class Arguments {
        @Option(names = "--minutes")
        private long minutes = 5;

        @Option(names = "--seconds")
        private Optional<Long> seconds = Optional.empty();

        @Option(names = "--nodes")
        private int nodes = 3;

        @Option(names = "--seed")
        private long seed = 1;

        @Option(names = "--losses")
        private int losses = 5;
    }

    static ChaosOptions parse(String[] arguments) {
        var given = new Arguments();
        if (new CommandLine(given).parseArgs(arguments).hasMatchedOption("--minutes") && given.seconds.isPresent())
            throw new IllegalArgumentException("Give either --minutes or --seconds");
        if (given.nodes < 2)
            throw new IllegalArgumentException("--nodes must be at least 2: the control node gets no faults");
        Duration time = given.seconds.map(Duration::ofSeconds).orElse(Duration.ofMinutes(given.minutes));
        return new ChaosOptions(time, given.nodes, given.seed, given.losses);
    }
}
