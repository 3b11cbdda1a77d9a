package io.mobula.data.operator;

import io.mobula.data.plan.Block;
import io.mobula.data.plan.Blocks;
import io.mobula.data.plan.Job;
import io.mobula.data.sql.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Divides stored rows into buckets of about one shard. The rows of a bucket keep their order.
 *
 * <p>A task writes at most {@value #MAX_FAN_OUT} blocks, and more buckets take more rounds. So the number of blocks does
 * not grow with the square of the input.
 */
final class Shuffle {
    private static final int MAX_FAN_OUT = 32;
    /** Up to this number, reading all rows for each bucket costs less than writing them again. */
    private static final int MAX_FILTERED_BUCKETS = 4;

    private Shuffle() {}

    /** A power of two, which keeps the usual numbers of CPUs busy. It does not depend on the cluster. */
    static int buckets(Job job, long bytes) {
        long shards = Math.ceilDiv(bytes, job.limits().shardBytes());
        return shards <= 1 ? 1 : (int) Math.min(1 << 20, Long.highestOneBit(shards - 1) << 1);
    }

    /** The keys of tables that must meet need equal types: DuckDB hashes -7 differently as INTEGER and as BIGINT. */
    static List<Blocks> byKeys(Job job, Blocks rows, List<String> keys, int buckets) {
        // Hashed twice, because DuckDB's own hash tables divide the rows of a bucket by the bits of the first hash.
        return by(job, rows, "CAST(hash(hash(" + Sql.names(keys) + ")) % " + buckets + " AS INTEGER)", buckets);
    }

    /**
     * Takes over the blocks, and may free them.
     *
     * @param bucket a SQL expression that gives each row a number below {@code buckets}
     */
    static List<Blocks> by(Job job, Blocks rows, String bucket, int buckets) {
        return divide(job, rows, bucket, 0, buckets, () -> rows.blocks().forEach(Block::free));
    }

    /** The same number in each round makes the fewest blocks: 16 and 8 for 128 buckets, and not 32 and 4. */
    private static int fanOut(int buckets) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(buckets - 1);
        int rounds = Math.ceilDiv(bits, Integer.numberOfTrailingZeros(MAX_FAN_OUT));
        return 1 << Math.ceilDiv(bits, rounds);
    }

    private static List<Blocks> divide(Job job, Blocks rows, String bucket, int from, int to, Runnable afterCopy) {
        if (to - from == 1) return List.of(rows);
        if (to - from <= MAX_FILTERED_BUCKETS || rows.blocks().isEmpty()) {
            return IntStream.range(from, to)
                    .mapToObj(i -> rows.where(bucket + " = " + i))
                    .toList();
        }
        int width = Math.ceilDiv(to - from, fanOut(to - from));
        List<Blocks> parts = Blocks.storeInParts(
                job,
                "shuffle",
                rows.stage(job),
                "(" + bucket + " - " + from + ") // " + width,
                Math.ceilDiv(to - from, width));
        afterCopy.run();
        var buckets = new ArrayList<Blocks>();
        for (int i = 0; i < parts.size(); i++) {
            // The parts share the results of their tasks, so they are freed with the job.
            buckets.addAll(divide(
                    job, parts.get(i), bucket, from + i * width, Math.min(to, from + (i + 1) * width), () -> {}));
        }
        return buckets;
    }
}
