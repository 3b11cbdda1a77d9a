package io.mobula.data.plan;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Scratch;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Stores the rows of each shard as a fixed number of blocks.
 *
 * @param folder the place of the files; without one, the blocks go to the object store
 * @param part a SQL expression that gives each row the number of its block
 */
record BlockSink(Optional<String> folder, String part, int parts) implements Sink<List<Block>> {
    static final String TABLE = ".main.block";

    /** The blocks of each shard, in order. They are freed with the job. */
    static Iterator<Output<List<Block>>> start(Job job, String label, Stage stage, String part, int parts) {
        Optional<Path> kept = job.workFolder().flatMap(WorkFolder::path);
        if (kept.isPresent()) {
            return job.run(label, stage, new KeptBlocks(kept.get().toString(), part, parts))
                    .iterator();
        }
        if (!RunStorage.of(job.mobula()).isEmbedded()) {
            var sink = new BlockSink(Optional.empty(), part, parts);
            return job.start(
                    label,
                    stage.chains(),
                    _ -> sink,
                    ShardTasks.Ahead.UNBOUNDED,
                    (chain, result) -> leaveInStore(job, chain, result));
        }
        try {
            Path folder = Scratch.create();
            job.onClose(() -> Scratch.tryToDelete(folder));
            return job.run(label, stage, new BlockSink(Optional.of(folder.toString()), part, parts))
                    .iterator();
        } catch (IOException e) {
            throw Session.cannotWrite("a temporary folder", e);
        }
    }

    private record Size(long rows, long bytes) {}

    private static Output<List<Block>> leaveInStore(Job job, Chain chain, ObjectRef<Output<List<Block>>> result) {
        job.onClose(result::release);
        // The call of an actor does not run again when its result is lost, so another node keeps a copy.
        if (chain.pool().isPresent() && job.mobula().cluster().nodes().size() > 1) {
            job.mobula().persist(result).exceptionally(_ -> null).join();
        }
        ObjectRef<List<Size>> measured = job.mobula()
                .task()
                .name("measure blocks")
                .cpus(0)
                .submit(() -> result.get().value().stream()
                        .map(block -> new Size(block.rows(), block.bytes()))
                        .toList());
        List<Size> sizes = ShardTasks.get(measured);
        measured.release();
        return new Output<>(
                IntStream.range(0, sizes.size())
                        .<Block>mapToObj(i -> new Block.InResult(
                                result,
                                i,
                                sizes.size(),
                                sizes.get(i).rows(),
                                sizes.get(i).bytes()))
                        .toList(),
                sizes.stream().mapToLong(Size::rows).sum());
    }

    @Override
    public Output<List<Block>> write(ShardRun run, Relation rows) throws IOException {
        Session session = run.session();
        var blocks = new ArrayList<Block>();
        if (parts == 1) {
            blocks.add(block(session, rows.query()));
        } else {
            String table = session.newName();
            String column = Sql.unusedName(rows.schema(), "part");
            session.execute("CREATE TEMP TABLE " + table + " AS SELECT *, CAST(" + part + " AS INTEGER) AS " + column
                    + rows.from());
            for (int i = 0; i < parts; i++) {
                blocks.add(block(
                        session, "SELECT * EXCLUDE (" + column + ") FROM " + table + " WHERE " + column + " = " + i));
            }
        }
        return new Output<>(blocks, blocks.stream().mapToLong(Block::rows).sum());
    }

    private Block block(Session session, String query) throws IOException {
        Path file = folder.map(name -> Path.of(name, UUID.randomUUID() + ".duckdb"))
                .orElseGet(() -> session.newFile(".duckdb"));
        String database = session.newName();
        session.execute("ATTACH " + Sql.text(file.toString()) + " AS " + database
                + " (TYPE duckdb, BLOCK_SIZE 16384, RECOVERY_MODE 'no_wal_writes', STORAGE_VERSION 'latest')");
        session.execute("CREATE TABLE " + database + TABLE + " AS " + query);
        long rows = session.number("SELECT count(*) FROM " + database + TABLE);
        session.execute("CHECKPOINT " + database); // unlike DETACH, it reports a full disk
        session.execute("DETACH " + database);
        if (folder.isPresent()) return new Block.InFile(file.toString(), rows, Files.size(file), false);
        try (var channel = FileChannel.open(file)) {
            return new Block.InMemory(
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto()), rows);
        }
    }
}
