package io.mobula.bench.chaos;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * Options of {@code mobula bench --chaos}.
 *
 * @param losses the percentage of control messages that are dropped
 */
record ChaosOptions(Duration time, int nodes, long seed, int losses) {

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
