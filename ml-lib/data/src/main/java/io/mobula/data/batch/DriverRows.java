package io.mobula.data.batch;

import io.mobula.data.TableException;
import io.mobula.data.batch.RowReader.Columns;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Brings rows to the driver. They travel as columns, one shard at a time, and become objects batch by batch. */
public final class DriverRows {
    private DriverRows() {}

    /** Closing the stream closes the job. */
    public static <T> Stream<T> stream(Job job, Stage stage, Class<T> type) {
        return StreamSupport.stream(new Rows<>(job, stage, type, Long.MAX_VALUE), false)
                .onClose(job::close);
    }

    public static <T> List<T> list(Job job, Stage stage, Class<T> type, int maxRows) {
        if (maxRows < 0) throw new IllegalArgumentException("maxRows must not be negative, but is " + maxRows);
        List<T> list = new ArrayList<>();
        var rows = new Rows<>(job, stage, type, maxRows + 1L);
        while (rows.tryAdvance(list::add)) {
            if (list.size() > maxRows)
                throw new TableException(
                        TableException.Code.TABLE_TOO_MANY_ROWS,
                        String.format(
                                Locale.ROOT,
                                "The table has more than the %,d rows that toList accepts. Raise its maxRows, "
                                        + "take the first rows with limit, or read them one by one with stream.",
                                maxRows));
        }
        return Collections.unmodifiableList(list);
    }

    private record Collect(Class<?> type, long maxRows) implements Sink<List<Columns>> {
        @Override
        public Output<List<Columns>> write(ShardRun run, Relation rows) {
            var reader = new RowReader<>(type, rows.schema());
            Slices slices = reader.openNeeded(run.session(), rows, Slices.BATCH_ROWS);
            List<Columns> batches = new ArrayList<>();
            long count = 0;
            while (count < maxRows && slices.next()) {
                batches.add(reader.copy(slices));
                count += slices.count();
            }
            return new Output<>(batches, count);
        }
    }

    private static final class Rows<T> extends Spliterators.AbstractSpliterator<T> {
        private final RowReader<T> reader;
        private final Iterator<Sink.Output<List<Columns>>> shards;
        private Iterator<Columns> batches = Collections.emptyIterator();
        private Iterator<T> rows = Collections.emptyIterator();

        Rows(Job job, Stage stage, Class<T> type, long maxRowsOfShard) {
            super(Long.MAX_VALUE, Spliterator.ORDERED);
            reader = new RowReader<>(type, stage.schema());
            shards = job.stream("read rows", stage, new Collect(type, maxRowsOfShard));
        }

        @Override
        public boolean tryAdvance(Consumer<? super T> action) {
            while (!rows.hasNext()) {
                if (batches.hasNext()) rows = reader.rows(batches.next()).iterator();
                else if (shards.hasNext()) batches = shards.next().value().iterator();
                else return false;
            }
            action.accept(rows.next());
            return true;
        }
    }
}
