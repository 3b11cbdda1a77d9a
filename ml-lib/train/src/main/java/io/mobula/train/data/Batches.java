package io.mobula.train.data;

import io.mobula.train.collective.Collective;
import io.mobula.train.data.DataException.Reason;
import io.mobula.train.data.DataPosition.Range;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.OptionalInt;
import java.util.function.IntConsumer;

/**
 * The batches that one rank reads from a data set: those of the first epoch, unless options say otherwise. All ranks
 * get the same number of batches.
 *
 * {@snippet :
 * for (Batch<Digit> batch : worker.batches(data, 128).from(state.position()).untilEpoch(20)) {
 *   learn(net, batch);
 *   if (batch.index() % 100 == 99 || batch.endsEpoch()) worker.report(metrics, new State(net, batch.next()));
 * }
 * }
 *
 * <p>Immutable: each option method returns a new value, and each iterator reads from the start.
 *
 * <p>Thread safety: only the thread of the loop.
 *
 * @param <T> the type of a row
 */
public final class Batches<T> implements Iterable<Batch<T>> {
    private final Dataset<T> data;
    private final Collective group;
    private final int batchRows;
    private final DataPosition start;
    private final OptionalInt end;
    private final IntConsumer counter;

    Batches(Dataset<T> data, Collective group, int batchRows) {
        this(data, group, batchRows, DataPosition.START, OptionalInt.empty(), _ -> {});
    }

    private Batches(
            Dataset<T> data,
            Collective group,
            int batchRows,
            DataPosition start,
            OptionalInt end,
            IntConsumer counter) {
        this.data = data;
        this.group = group;
        this.batchRows = batchRows;
        this.start = start;
        this.end = end;
        this.counter = counter;
    }

    /** Begins with this epoch, which is counted from 0. */
    public Batches<T> epoch(int epoch) {
        return from(DataPosition.startOf(epoch));
    }

    /**
     * Begins at a position that {@link Batch#next} has returned, in this attempt or an earlier one.
     *
     * <p>Failure: {@link DataException} if the position is within an epoch of another data set.
     */
    public Batches<T> from(DataPosition position) {
        if (!position.unread().isEmpty()
                && position.order() != orderAt(position).hash())
            throw new DataException(
                    Reason.OTHER_POSITION,
                    "The position in epoch " + position.epoch() + " belongs to a data set with other shards or another"
                            + " seed. Use the data set of the checkpoint, or repeat the epoch with DataPosition.startOf("
                            + position.epoch() + ")",
                    null);
        return new Batches<>(data, group, batchRows, position, end, counter);
    }

    /** An epoch that has begun without mixing ends without it (ADR 101). */
    private RowOrder orderAt(DataPosition position) {
        RowOrder unmixed = data.order().unmixed();
        return !position.unread().isEmpty() && position.order() == unmixed.hash() ? unmixed : data.order();
    }

    /** Goes on through the following epochs, and ends before this one. Prefetching then spans epochs, too. */
    public Batches<T> untilEpoch(int epoch) {
        return new Batches<>(data, group, batchRows, start, OptionalInt.of(epoch), counter);
    }

    /** Also tells the listener how many rows this rank gets with each batch. */
    public Batches<T> counting(IntConsumer listener) {
        return new Batches<>(data, group, batchRows, start, end, counter.andThen(listener));
    }

    @Override
    public Iterator<Batch<T>> iterator() {
        return new Reader();
    }

    private final class Reader implements Iterator<Batch<T>> {
        private final RowOrder order = data.order();
        private final long rows = order.rows();
        private final List<Range> all = List.of(new Range(0, rows));
        private final EpochPlan whole = new EpochPlan(all, group.size(), batchRows);
        private final int endEpoch = end.orElse(start.epoch() + 1);
        private final Prefetcher<T> prefetcher = data.prefetcher();

        private int epoch = start.epoch();
        private EpochPlan plan =
                start.unread().isEmpty() ? whole : new EpochPlan(start.unread(), group.size(), batchRows);
        private long step;
        private long hash = orderAt(start).hash();

        Reader() {
            announce(orderAt(start), epoch, plan);
        }

        private void announce(RowOrder itsOrder, int number, EpochPlan planned) {
            if (number < endEpoch) prefetcher.add(itsOrder, itsOrder.blocks(number, planned.share(group.rank())));
        }

        @Override
        public boolean hasNext() {
            return epoch < endEpoch;
        }

        @Override
        public Batch<T> next() {
            if (!hasNext()) throw new NoSuchElementException("No batch is left");
            if (step == 0) announce(order, epoch + 1, whole);
            long index = whole.steps() - plan.steps() + step;
            var batch = new Batch<>(
                    prefetcher.take(plan.rows(step, group.rank())),
                    group,
                    new Batch.Place(epoch, index, hash, plan, step));
            counter.accept(batch.rows().size());
            if (++step == plan.steps()) {
                epoch++;
                plan = whole;
                hash = order.hash();
                step = 0;
            }
            return batch;
        }
    }
}
