package io.mobula.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures how fast a cluster recovers from a silent node and from the death of the control log's leader, and the cost of refs for tasks. Not part of {@code mobula bench}.
 *
 * <p>{@code java -cp … io.mobula.bench.Recoveries [nodes] [lan] [control] [refs]} runs the named measurements, or all. Each starts its own cluster.
 */
public final class Recoveries {
    static final int ROUNDS = 5;

    private Recoveries() {}

    public static void main(String[] arguments) throws Exception {
        List<String> wanted = arguments.length > 0 ? List.of(arguments) : List.of("nodes", "lan", "control", "refs");
        for (String one : wanted) {
            switch (one) {
                case "nodes" -> NodeDeaths.measure("3 s, the default", "3s");
                case "lan" -> NodeDeaths.measure("1.5 s, as in the profile lan", "1500ms");
                case "control" -> ControlFailovers.measure();
                case "refs" -> RefCosts.measure();
                default -> throw new IllegalArgumentException("'" + one + "' is none of nodes, lan, control, refs");
            }
        }
    }

    /** The durations of one step in all rounds. */
    static final class Times {
        private final String label;
        private final List<Double> millis = new ArrayList<>();

        Times(String label) {
            this.label = label;
        }

        void add(long nanos) {
            millis.add(nanos / 1e6);
        }

        @Override
        public String toString() {
            var spread = Results.Spread.of(millis);
            return String.format(
                    Locale.ROOT,
                    "  %-52s %,7.0f / %,7.0f / %,7.0f ms   %s",
                    label,
                    spread.min(),
                    spread.median(),
                    spread.max(),
                    Arrays.toString(millis.stream().mapToLong(Math::round).toArray()));
        }
    }
}
