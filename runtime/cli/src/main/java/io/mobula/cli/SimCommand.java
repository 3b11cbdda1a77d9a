package io.mobula.cli;

import io.mobula.system.CommandFailed;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "sim",
        description = {
            "Test Mobula's scheduling decisions in a simulated cluster (for developers of Mobula).",
            "",
            "Each seed simulates a random program with random failures of the network, the nodes and the object store. The command checks every invariant after every event. The same seed gives the same run.",
            "",
            "With --nodes or --drivers, it simulates one cluster of that size without faults, in which drivers come, start actors and go. It prints the messages, bytes and decision time of each kind of event."
        })
final class SimCommand extends Subcommand implements Callable<Integer> {
    private static final int MIN_NODES = 3;
    private static final int MAX_NODES = 5_000;
    private static final int MAX_DRIVERS = 50_000;
    private static final int MAX_DRIVERS_PER_NODE = 1_000;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of seeds to run. Default: ${DEFAULT-VALUE}.")
    private int seeds;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "The first seed. Default: ${DEFAULT-VALUE}.")
    private long firstSeed;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Measure a cluster of N nodes, 3 to 5000. Default with --drivers: 100.")
    private @Nullable Integer nodes;

    @Option(
            names = "--drivers",
            paramLabel = "N",
            description =
                    "Measure a cluster with N drivers, at most 50000, and 1000 for each node. Default with --nodes: 10 for each node.")
    private @Nullable Integer drivers;

    @Override
    public Integer call() {
        if (seeds < 1) throw new CommandFailed("--seeds %d is out of range. Pass 1 or more.".formatted(seeds));
        return services.sim().get().run(new SimRunner.Request(seeds, firstSeed, size()), console.out());
    }

    private Optional<SimRunner.Size> size() {
        if (nodes == null && drivers == null) return Optional.empty();
        int nodeCount = within("--nodes", nodes == null ? 100 : nodes, MIN_NODES, MAX_NODES);
        int most = Math.min(MAX_DRIVERS, MAX_DRIVERS_PER_NODE * nodeCount);
        return Optional.of(new SimRunner.Size(
                nodeCount, within("--drivers", drivers == null ? 10 * nodeCount : drivers, 1, most)));
    }

    private static int within(String option, int value, int least, int most) {
        if (value < least || value > most)
            throw new CommandFailed("%s %d is out of range. Pass %d to %d.".formatted(option, value, least, most));
        return value;
    }
}
