import java.util.List;

/** The calls that every system gets. Each key has a counter, and each call adds one and returns the sum. */
final class KeyLoad {
    /** The number of calls that are under way at once. */
    static final int WINDOW = 2_000;

    private static final int SAVED_KEYS = 10_000;
    private static final int ROUNDS = 3;

    interface Calls {
        /** Calls the keys in turn until it has made this many calls, and returns the sum of all answers. */
        long make(int keys, int calls) throws Exception;
    }

    private KeyLoad() {}

    static String key(int number) {
        return "user-" + number;
    }

    /** The first calls of many keys, and then later ones. */
    static void many(Calls system, int keys) throws Exception {
        report("keys: first calls", keys / seconds(system, keys, keys, 0));
        report("keys: later calls", keys / seconds(system, keys, keys, 1));
    }

    /** Calls whose changes are on disk before their answers. The first round warms up. */
    static void saved(Calls system, int callsPerKey) throws Exception {
        int calls = SAVED_KEYS * callsPerKey;
        for (int round = 0; round <= ROUNDS; round++) {
            double seconds = seconds(system, SAVED_KEYS, calls, (long) round * callsPerKey);
            if (round > 0) report("keys: saved calls", calls / seconds);
        }
    }

    private static double seconds(Calls system, int keys, int calls, long countBefore) throws Exception {
        long start = System.nanoTime();
        long sum = system.make(keys, calls);
        double seconds = (System.nanoTime() - start) / 1e9;
        long perKey = calls / keys;
        long expected = keys * (perKey * countBefore + perKey * (perKey + 1) / 2);
        if (sum != expected) throw new IllegalStateException("The answers add up to " + sum + ", not " + expected);
        return seconds;
    }

    static void report(String benchmark, double value) {
        System.out.println(String.join("\t", List.of("sample", benchmark, Double.toString(value))));
    }
}
