package io.mobula.bench;

import static io.mobula.bench.GrowingCluster.CPUS_PER_NODE;
import static io.mobula.bench.LimitedNetwork.LINK_BYTES_PER_SECOND;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Work whose rate is measured on clusters of several sizes. At its ideal rate, a round takes one second at each size. */
sealed interface GrowthLoad {
    double LINK_MEGABYTES_PER_SECOND = LINK_BYTES_PER_SECOND / 1e6;

    static List<GrowthLoad> all() {
        return List.of(
                new Sleep(100), new Sleep(5), new Gather(), new Shuffle(), new Broadcast(), new SavedBroadcast());
    }

    String title();

    default Unit unit() {
        return Unit.MEGABYTES_PER_SECOND;
    }

    /** The rate if only the nodes' CPUs and the links were limits; 0 if this many nodes have nothing to do. */
    double idealRate(int nodes);

    /** Stores the inputs of a round, and returns the round. That throws if a result is wrong. */
    Runnable prepare(Mobula mobula, int nodes);

    /** The program submits all tasks at once, and Mobula chooses their nodes. */
    record Sleep(int millis) implements GrowthLoad {
        @Override
        public String title() {
            return "tasks of " + millis + " ms";
        }

        @Override
        public Unit unit() {
            return Unit.PER_SECOND;
        }

        @Override
        public double idealRate(int nodes) {
            return nodes * CPUS_PER_NODE * 1e3 / millis;
        }

        @Override
        public Runnable prepare(Mobula mobula, int nodes) {
            int tasks = (int) idealRate(nodes);
            return () -> {
                List<Integer> results = mobula.getAll(each(tasks, task -> mobula.submit(() -> sleep(task))));
                if (!results.equals(each(tasks, task -> task)))
                    throw new IllegalStateException("A task has returned a wrong number");
            };
        }

        private int sleep(int task) throws InterruptedException {
            Thread.sleep(millis);
            return task;
        }
    }

    /** The program reads one array from each node, so all bytes pass its link. */
    record Gather() implements GrowthLoad {
        @Override
        public String title() {
            return "gather";
        }

        @Override
        public double idealRate(int nodes) {
            return LINK_MEGABYTES_PER_SECOND;
        }

        @Override
        public Runnable prepare(Mobula mobula, int nodes) {
            List<ObjectRef<long[]>> arrays = each(nodes, node -> storeOn(mobula, node, nodes));
            await(mobula, arrays);
            return () -> read(mobula, arrays);
        }
    }

    /** Each node reads a different array from each other node. */
    record Shuffle() implements GrowthLoad {
        @Override
        public String title() {
            return "shuffle";
        }

        @Override
        public double idealRate(int nodes) {
            return nodes == 1 ? 0 : nodes * LINK_MEGABYTES_PER_SECOND;
        }

        @Override
        public Runnable prepare(Mobula mobula, int nodes) {
            int others = nodes - 1;
            List<List<ObjectRef<long[]>>> inputs =
                    each(nodes, reader -> each(others, other -> storeOn(mobula, (reader + 1 + other) % nodes, others)));
            inputs.forEach(arrays -> await(mobula, arrays));
            return () -> readOnNodes(mobula, inputs);
        }
    }

    /** All nodes read one array of the program. Ideally, each passes the bytes on while it receives them. */
    record Broadcast() implements GrowthLoad {
        @Override
        public String title() {
            return "broadcast";
        }

        @Override
        public double idealRate(int nodes) {
            return nodes * LINK_MEGABYTES_PER_SECOND;
        }

        @Override
        public Runnable prepare(Mobula mobula, int nodes) {
            ObjectRef<long[]> array = mobula.put(numbers(1));
            return () -> readOnNodes(mobula, each(nodes, _ -> List.of(array)));
        }
    }

    /** All nodes read one durable value, as the replicas of a model do. Two of them have it before the round. */
    record SavedBroadcast() implements GrowthLoad {
        private static final int KEEPERS = 2;

        @Override
        public String title() {
            return "broadcast of a saved value";
        }

        @Override
        public double idealRate(int nodes) {
            return Math.max(0, nodes - KEEPERS) * LINK_MEGABYTES_PER_SECOND;
        }

        @Override
        public Runnable prepare(Mobula mobula, int nodes) {
            long[] numbers = numbers(1);
            long salt = System.nanoTime(); // equal values share their files
            numbers[0] += salt;
            numbers[1] -= salt;
            SavedValue saved = RunStorage.of(mobula).save(numbers, "numbers");
            return () -> {
                var _ = mobula.getAll(each(
                        nodes,
                        node -> mobula.task()
                                .onNode(GrowingCluster.name(node))
                                .submit(() -> check((long[]) RunStorage.of(Mobula.current())
                                        .load(saved, GrowthLoad.class.getClassLoader())))));
            };
        }
    }

    private static <T> List<T> each(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    /** Random numbers whose sum is 1. A link carries this many such arrays in a second. */
    private static long[] numbers(int arraysPerSecond) {
        var random = new SplittableRandom(arraysPerSecond);
        long[] numbers = new long[(int) (LINK_BYTES_PER_SECOND / Long.BYTES / arraysPerSecond)];
        for (int i = 1; i < numbers.length; i++) numbers[i] = random.nextLong();
        numbers[0] = 1 - sum(numbers);
        return numbers;
    }

    private static long sum(long[] numbers) {
        long sum = 0;
        for (long number : numbers) sum += number;
        return sum;
    }

    private static ObjectRef<long[]> storeOn(Mobula mobula, int node, int arraysPerSecond) {
        return mobula.task().onNode(GrowingCluster.name(node)).submit(() -> numbers(arraysPerSecond));
    }

    private static void await(Mobula mobula, List<ObjectRef<long[]>> arrays) {
        var _ = mobula.await(arrays, arrays.size(), Duration.ofMinutes(5));
    }

    private static void read(Mobula mobula, List<ObjectRef<long[]>> arrays) {
        mobula.getAll(arrays).forEach(GrowthLoad::check);
    }

    private static void check(long[] numbers) {
        if (sum(numbers) != 1) throw new IllegalStateException("An array has changed on its way");
    }

    /** @param inputs the arrays of each node */
    private static void readOnNodes(Mobula mobula, List<List<ObjectRef<long[]>>> inputs) {
        var _ = mobula.getAll(each(inputs.size(), node -> {
            List<ObjectRef<long[]>> arrays = inputs.get(node);
            return mobula.task().onNode(GrowingCluster.name(node)).submit(() -> read(Mobula.current(), arrays));
        }));
    }
}
