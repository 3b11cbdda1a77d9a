package io.mobula.train.data;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.train.data.RowOrder.Piece;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.RandomAccess;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/**
 * Hands out the rows of a rank's pieces in order, and loads the next shards meanwhile. A thread lives only as long as
 * its one load, so a loop may stop reading at any time without closing anything.
 *
 * <p>Thread safety: one thread.
 */
final class Prefetcher<T> {
    private record Load<T>(Piece piece, Future<List<T>> rows) {}

    private final RowOrder order;
    private final int ahead;
    private final IntFunction<Callable<List<T>>> loading;
    private final Deque<Piece> waiting = new ArrayDeque<>();
    /** The piece that is being read, and at most {@code ahead} more. */
    private final Deque<Load<T>> started = new ArrayDeque<>();

    /** The shard of the first started piece. Empty before the first piece. */
    private List<T> current = List.of();

    /** The positions of that piece's rows, in the order of the epoch. A shard may create each row only when it is read. */
    private int[] indexes = new int[0];

    /** The number of those rows that were handed out. */
    private int read;

    Prefetcher(RowOrder order, int ahead, IntFunction<Callable<List<T>>> loading) {
        this.order = order;
        this.ahead = ahead;
        this.loading = loading;
    }

    void add(List<Piece> pieces) {
        waiting.addAll(pieces);
    }

    /** Waits for the next rows. The pieces that were added must have that many. */
    List<T> take(int count) {
        List<T> rows = new ArrayList<>(count);
        while (rows.size() < count) {
            if (read == indexes.length) advance();
            else rows.add(current.get(indexes[read++]));
        }
        return rows;
    }

    private void advance() {
        if (started.size() == 1 && continuesLastShard()) startNext();
        started.pollFirst();
        current = List.of();
        indexes = new int[0];
        read = 0;
        while (started.size() <= ahead && !waiting.isEmpty()) startNext();
        Load<T> load = started.getFirst();
        List<T> shard = await(load.rows);
        current = shard instanceof RandomAccess ? shard : new ArrayList<>(shard);
        indexes = Arrays.copyOfRange(order.rowsOf(load.piece), load.piece.from(), load.piece.to());
    }

    /** Pieces of one shard that follow each other share a load, also across epochs. */
    private boolean continuesLastShard() {
        return !started.isEmpty()
                && started.getLast().piece.shard() == waiting.getFirst().shard();
    }

    private void startNext() {
        if (continuesLastShard()) {
            started.add(new Load<>(waiting.removeFirst(), started.getLast().rows));
            return;
        }
        Piece piece = waiting.removeFirst();
        var rows = new FutureTask<>(loading.apply(piece.shard()));
        Thread.ofPlatform().daemon().name("train-shard-" + piece.shard()).start(rows);
        started.add(new Load<>(piece, rows));
    }

    private List<T> await(Future<List<T>> rows) {
        try {
            return rows.get();
        } catch (InterruptedException e) {
            cancel();
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(ErrorCode.WAIT_INTERRUPTED, "The wait for a shard was interrupted", e);
        } catch (ExecutionException e) {
            cancel();
            if (e.getCause() instanceof Error error) throw error;
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    private void cancel() {
        started.forEach(load -> load.rows.cancel(true));
    }
}
