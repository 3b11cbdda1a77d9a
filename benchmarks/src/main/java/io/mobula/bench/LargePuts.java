package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Measures puts of large arrays: first into memory that the driver's store has never used, then into used memory. Arguments: the bytes per array, and the number of arrays. */
final class LargePuts {
    private static final Benchmark FRESH = Benchmark.gigabytes(
            "put gigabytes, fresh memory", "10 arrays of 100 MB, all kept, into memory that the store has never used");
    static final List<Benchmark> ROWS = List.of(
            FRESH,
            Benchmark.gigabytes("put gigabytes, used memory", "the same once more, after the first were dropped"));

    private LargePuts() {}

    public static void main(String[] arguments) throws InterruptedException {
        int bytes = Integer.parseInt(arguments[0]);
        int count = Integer.parseInt(arguments[1]);
        var array = new long[bytes / Long.BYTES];
        Arrays.fill(array, 1);
        try (Mobula mobula = Mobula.connect()) {
            Thread.sleep(5_000); // as the program for Ray does
            IdleWait.await(ProcessHandle.current().parent().orElseThrow()); // the parent has also started the node
            for (Benchmark row : ROWS) {
                List<ObjectRef<long[]>> refs = new ArrayList<>();
                long start = System.nanoTime();
                for (int i = 0; i < count; i++) refs.add(mobula.put(array));
                row.report((double) bytes * count / (System.nanoTime() - start));
                refs.forEach(ObjectRef::release);
                if (row.equals(FRESH)) Thread.sleep(2_000); // lets the store free the objects
            }
        }
    }
}
