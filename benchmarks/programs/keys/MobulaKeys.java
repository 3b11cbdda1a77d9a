import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** Actors by key and saved maps. Arguments: {@code many}, {@code saved} or {@code state}, and a size. */
public class MobulaKeys {
    private static final int ENTRY_BYTES = 1_000;
    private static final int ENTRIES_PER_CALL = 5_000;
    private static final int TIMED_CALLS = 1_500;

    static final class Counter implements Restorable<Long> {
        private long count;

        long add() {
            return ++count;
        }

        @Override
        public Long snapshot() {
            return count;
        }

        @Override
        public void restore(Long saved) {
            count = saved;
        }
    }

    static final class Table implements Restorable<Long> {
        private final Map<String, byte[]> rows = ActorContext.current().savedMap("rows");
        private long changes;

        /** Gives these rows new random contents. */
        void fill(int first, int count) {
            var random = new Random(++changes);
            for (int row = first; row < first + count; row++) {
                var contents = new byte[ENTRY_BYTES];
                random.nextBytes(contents);
                rows.put("row-" + row, contents);
            }
        }

        @Override
        public Long snapshot() {
            return changes;
        }

        @Override
        public void restore(Long saved) {
            changes = saved;
        }
    }

    interface Filler {
        void fill(int first, int count);
    }

    public static void main(String[] arguments) throws Exception {
        int size = Integer.parseInt(arguments[1]);
        try (Mobula mobula = Mobula.connect()) {
            switch (arguments[0]) {
                case "many" -> KeyLoad.many(counters(mobula), size);
                case "saved" -> KeyLoad.saved(counters(mobula), size);
                default -> states(mobula, size);
            }
        }
    }

    private static KeyLoad.Calls counters(Mobula mobula) {
        ActorsByKey<Counter> counters = mobula.byKey(Counter.class, "counters").define(_ -> new Counter());
        return (keys, calls) -> {
            var open = new ArrayDeque<ObjectRef<Long>>();
            long sum = 0;
            for (int i = 0; i < calls; i++) {
                open.add(counters.of(KeyLoad.key(i % keys)).call(Counter::add));
                if (open.size() == KeyLoad.WINDOW) sum += open.remove().get();
            }
            for (ObjectRef<Long> answer : open) sum += answer.get();
            return sum;
        };
    }

    private static void states(Mobula mobula, int rows) {
        ActorsByKey<Table> tables = mobula.byKey(Table.class, "tables").define(_ -> new Table());
        compare("keys: one call, ", rows, name -> {
            KeyHandle<Table> key = tables.of(name);
            return (first, count) -> key.run(table -> table.fill(first, count)).get();
        });
        compare("keys: one call of a plain actor, ", rows, _ -> {
            ActorHandle<Table> actor = mobula.start(Table::new);
            return (first, count) -> actor.run(table -> table.fill(first, count)).get();
        });
    }

    /** The small and the large table take turns, so that both meet the same compiled code and the same merges. */
    private static void compare(String row, int rows, Function<String, Filler> tables) {
        Filler small = tables.apply("small");
        Filler large = tables.apply("large");
        for (int first = 0; first < rows; first += ENTRIES_PER_CALL)
            large.fill(first, Math.min(ENTRIES_PER_CALL, rows - first));
        var random = new Random(1);
        for (int round = 0; round <= 3; round++) {
            double withSmall = meanMillis(_ -> small.fill(0, 1));
            double withLarge = meanMillis(_ -> large.fill(random.nextInt(rows), 1));
            if (round == 0) continue;
            KeyLoad.report(row + "1 KB of state", withSmall);
            KeyLoad.report(row + "1 GB of state", withLarge);
        }
    }

    /** The mean, and not the median, includes the calls that write a file. */
    private static double meanMillis(IntConsumer call) {
        long start = System.nanoTime();
        for (int i = 0; i < TIMED_CALLS; i++) call.accept(i);
        return (System.nanoTime() - start) / 1e6 / TIMED_CALLS;
    }
}
