package io.mobula.data.plan;

import io.mobula.data.Schema;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Stored rows, in order. They can be read as one shard or as several.
 *
 * @param filter a SQL condition, if only some rows of the blocks count
 */
public record Blocks(Schema schema, List<Block> blocks, Optional<String> filter) implements Shard {
    private static final int MAX_OPEN_FILES = 32;
    private static final long SMALL_FILE_BYTES = 64 << 10;

    public Blocks(Schema schema, List<Block> blocks) {
        this(schema, blocks.stream().filter(block -> block.rows() > 0).toList(), Optional.empty());
    }

    /** Computes and stores all rows of a stage. */
    public static Blocks store(Job job, String label, Stage stage) {
        return storeInParts(job, label, stage, "0", 1).getFirst();
    }

    /** @param part a SQL expression that gives each row a number below {@code parts} */
    public static List<Blocks> storeInParts(Job job, String label, Stage stage, String part, int parts) {
        var shards = new ArrayList<List<Block>>();
        BlockSink.start(job, label, stage, part, parts).forEachRemaining(output -> shards.add(output.value()));
        return IntStream.range(0, parts)
                .mapToObj(i -> new Blocks(
                        stage.schema(),
                        shards.stream().map(shard -> shard.get(i)).toList()))
                .toList();
    }

    /** Stores the first shards of a stage, until they have at least this many rows. */
    public static Blocks storeFirst(Job job, Stage stage, long rows) {
        var blocks = new ArrayList<Block>();
        // Most limits end within the first shard, so the number of shards that run at once begins at 1 and doubles.
        List<Chain> chains = stage.chains();
        long found = 0;
        for (int from = 0; from < chains.size() && found < rows; from = 2 * from + 1) {
            List<Chain> next = chains.subList(from, Math.min(chains.size(), 2 * from + 1));
            for (Block block :
                    store(job, "limit", new Stage(stage.schema(), () -> next)).blocks()) {
                if (found < rows) blocks.add(block);
                found += block.rows();
            }
        }
        return new Blocks(stage.schema(), blocks);
    }

    public Blocks where(String condition) {
        return new Blocks(schema, blocks, Optional.of(condition));
    }

    public long bytes() {
        return blocks.stream().mapToLong(Block::bytes).sum();
    }

    /** An estimate of the bytes of the rows alone, without those that the file of the smallest block has too. */
    public long rowBytes() {
        long minRowBytes = (long) Long.BYTES * schema.columns().size();
        return blocks.stream()
                .mapToLong(block ->
                        Math.min(block.bytes(), Math.max(block.bytes() - SMALL_FILE_BYTES, block.rows() * minRowBytes)))
                .sum();
    }

    /** Divides the blocks into at least one run of neighbours. Only a run of one block is larger than a shard. */
    public List<Blocks> runs(Job job) {
        var runs = new ArrayList<Blocks>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < blocks.size(); i++) {
            if (i > from && bytes + blocks.get(i).bytes() > job.limits().shardBytes()) {
                runs.add(new Blocks(schema, List.copyOf(blocks.subList(from, i)), filter));
                from = i;
                bytes = 0;
            }
            bytes += blocks.get(i).bytes();
        }
        runs.add(new Blocks(schema, List.copyOf(blocks.subList(from, blocks.size())), filter));
        return runs;
    }

    /** A stage with one shard for each of the {@link #runs}. */
    public Stage stage(Job job) {
        return Stage.ofShards(schema, () -> runs(job));
    }

    @Override
    public OptionalLong rows() {
        return filter.isPresent()
                ? OptionalLong.empty()
                : OptionalLong.of(blocks.stream().mapToLong(Block::rows).sum());
    }

    @Override
    public boolean isRepeatable() {
        return blocks.stream().allMatch(block -> block instanceof Block.InFile file && file.isKept());
    }

    @Override
    public String open(Session session) throws IOException {
        if (blocks.isEmpty()) return Sql.empty(schema);
        blocks.stream().limit(MAX_OPEN_FILES).forEach(Block::prefetch);
        if (blocks.size() <= MAX_OPEN_FILES) {
            var selects = new ArrayList<String>();
            for (Block block : blocks) selects.add(select(session, block.fetch(session)));
            return String.join(" UNION ALL ", selects);
        }
        String table = session.newName();
        for (int i = 0; i < blocks.size(); i++) {
            if (i + MAX_OPEN_FILES < blocks.size())
                blocks.get(i + MAX_OPEN_FILES).prefetch();
            Path file = blocks.get(i).fetch(session);
            session.execute((i == 0 ? "CREATE TEMP TABLE " + table + " AS " : "INSERT INTO " + table + " ")
                    + select(session, file));
            session.detach(file);
            if (!(blocks.get(i) instanceof Block.InFile)) Files.delete(file);
        }
        return "SELECT * FROM " + table;
    }

    private String select(Session session, Path file) {
        return "SELECT * FROM " + session.attach(file) + BlockSink.TABLE
                + filter.map(" WHERE "::concat).orElse("");
    }
}
