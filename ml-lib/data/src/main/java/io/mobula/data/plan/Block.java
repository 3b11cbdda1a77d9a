package io.mobula.data.plan;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.data.TableException;
import io.mobula.data.sql.Scratch;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.Serializable;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Rows that one task has stored for later tasks. They are a file in DuckDB's own format, which keeps every type exactly
 * and has checksums. Parquet would round a {@code HUGEINT}, and cannot hold the state of an aggregate.
 */
public sealed interface Block extends Serializable {
    long rows();

    long bytes();

    /** Runs in a task. The file on this machine. */
    Path fetch(Session session) throws IOException;

    /** Runs in a task. Begins to load a small block, so that the task does not wait for one after the other. */
    default void prefetch() {}

    /** Runs on the driver when no task needs this block, or the others of its task. */
    default void free() {}

    /**
     * A block of an embedded node, which would keep objects on the heap, or of a workflow step.
     *
     * @param isKept whether it lies in the {@link WorkFolder}, where a later attempt may need it
     */
    record InFile(String file, long rows, long bytes, boolean isKept) implements Block {
        @Override
        public Path fetch(Session session) {
            return Path.of(file);
        }

        @Override
        public void free() {
            if (!isKept) Scratch.tryToDelete(Path.of(file));
        }
    }

    /** A block as the object store of a node holds it. */
    record InMemory(MemorySegment content, long rows) implements Block {
        private static final long MAX_WRITE_BYTES = 1 << 20;

        @Override
        public long bytes() {
            return content.byteSize();
        }

        @Override
        public Path fetch(Session session) throws IOException {
            Path file = session.newFile(".duckdb");
            try (var out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                for (long at = 0; at < bytes(); ) {
                    at += out.write(ByteBuffer.wrap(content.asSlice(at, Math.min(MAX_WRITE_BYTES, bytes() - at))
                            .toArray(ValueLayout.JAVA_BYTE)));
                }
            }
            return file;
        }
    }

    /**
     * One of the blocks in the result of a task. If the result is lost, that task runs again. It is freed only with
     * the job, because a task that has read it may run again too.
     */
    record InResult(ObjectRef<Sink.Output<List<Block>>> result, int index, int count, long rows, long bytes)
            implements Block {
        private static final long MAX_PREFETCH_BYTES = 256 << 10;

        @Override
        public void prefetch() {
            if (count > 1 || bytes > MAX_PREFETCH_BYTES) return;
            var _ = result.toCompletableFuture();
        }

        @Override
        public Path fetch(Session session) throws IOException {
            if (count == 1)
                return checked(ShardTasks.get(result).value().getFirst()).fetch(session);
            // This task needs no CPU, so it runs where the result is, and only one block crosses the network.
            var all = result;
            int position = index;
            ObjectRef<Block> one = Mobula.current()
                    .task()
                    .name("fetch block")
                    .cpus(0)
                    .submit(() -> all.get().value().get(position));
            try {
                return checked(ShardTasks.get(one)).fetch(session);
            } finally {
                one.release();
            }
        }

        private Block checked(Block block) {
            if (block.rows() == rows) return block;
            throw new TableException(
                    TableException.Code.TABLE_QUERY_FAILED,
                    "A lost shard was computed again, and one of its blocks now has " + block.rows()
                            + " rows instead of " + rows + ". Use only functions that give the same result each time,"
                            + " or write the table before it is grouped, joined or sorted.");
        }
    }
}
