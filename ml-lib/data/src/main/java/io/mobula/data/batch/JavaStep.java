package io.mobula.data.batch;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.Buffers;
import io.mobula.data.arrow.JavaStream;
import io.mobula.data.arrow.QueryStream.Types;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.value.RecordMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the rows of a shard through a user's function. */
public record JavaStep<A>(Effect effect, Class<A> in, RowWriter out, int batchRows, BatchFunction<A> function)
        implements Step {
    /** The effect of the function's results on the table. */
    public enum Effect {
        /** The results are the new rows. */
        MAP,
        /** Each result adds columns to its row, or replaces the columns with the same names. */
        ADD,
        /** Each result says whether its row stays. */
        FILTER
    }

    public JavaStep {
        if (batchRows < 1) throw new IllegalArgumentException("batchSize must be at least 1, but is " + batchRows);
    }

    /** A step whose function takes single rows. */
    public static <A> JavaStep<A> of(Effect effect, Class<A> in, RowWriter out, BatchFunction<A> function) {
        return new JavaStep<>(effect, in, out, Slices.BATCH_ROWS, function);
    }

    @Override
    public Schema schema(Session session, Schema input) {
        var _ = new RowReader<>(in, input);
        return output(input, session.describe(Sql.empty(out.declared())));
    }

    private Schema output(Schema input, Schema made) {
        return switch (effect) {
            case MAP -> made;
            case FILTER -> input;
            case ADD ->
                new Schema(Stream.concat(
                                input.columns().stream()
                                        .map(old -> made.find(old.name()).orElse(old)),
                                made.columns().stream()
                                        .filter(added ->
                                                input.find(added.name()).isEmpty()))
                        .toList());
        };
    }

    @Override
    public String apply(ShardRun run, Relation input) {
        Session session = run.session();
        var reader = new RowReader<>(in, input.schema());
        List<ArrowType> made = JavaRows.arrowTypes(session, out.declared(), Types.LOSSLESS);
        Schema output = output(input.schema(), out.declared());
        if (effect == Effect.MAP) {
            var batches = batches(reader, reader.openNeeded(session, input, batchRows), made, run);
            return JavaRows.select(JavaRows.register(session, made, batches), output, i -> i);
        }
        // The other columns go back to DuckDB as the Arrow arrays that they came in.
        var slices = new Slices(session, input.query(), batchRows, Types.LOSSLESS);
        List<ArrowType> all =
                Stream.concat(made.stream(), slices.type().children().stream()).toList();
        String view = JavaRows.register(session, all, batches(reader, slices, made, run));
        if (effect == Effect.FILTER) return JavaRows.select(view, output, i -> 1 + i) + " WHERE c0";
        List<Column> added = out.declared().columns();
        return JavaRows.select(view, output, i -> {
            int position = added.indexOf(output.columns().get(i));
            return position >= 0 ? position : added.size() + i;
        });
    }

    @Override
    public String describe() {
        return switch (effect) {
            case MAP -> "map " + in.getSimpleName() + " to " + out.type().getSimpleName() + " in Java";
            case ADD ->
                "columns " + String.join(", ", out.declared().names()) + " from " + in.getSimpleName() + " in Java";
            case FILTER -> "filter " + in.getSimpleName() + " in Java";
        };
    }

    private JavaStream.Producer batches(RowReader<A> reader, Slices slices, List<ArrowType> made, ShardRun run) {
        return function instanceof BatchFunction.EachRow<A> each && in.isRecord() && out.kind() == RowWriter.Kind.RECORD
                ? new RecordBatches(reader, slices, made, new RecordMap(in, each.function(), out.type()))
                : new Batches(reader, slices, made, run.actor());
    }

    /** The results of a function from one record to another, which need not be kept as objects. */
    private final class RecordBatches implements JavaStream.Producer {
        private final RowReader<A> reader;
        private final Slices slices;
        private final List<ArrowType> made;
        private final RecordMap map;
        private RowReader.@Nullable Columns copied;
        private Object[] input = {};
        private int written;

        RecordBatches(RowReader<A> reader, Slices slices, List<ArrowType> made, RecordMap map) {
            this.reader = reader;
            this.slices = slices;
            this.made = made;
            this.map = map;
        }

        @Override
        public @Nullable ArrowArray next(Buffers buffers) throws Exception {
            if (written == slices.count()) {
                if (!slices.next()) return null;
                copied = copied == null ? reader.copy(slices) : reader.copyOver(copied, slices);
                input = reader.converted(copied);
                written = 0;
            }
            RecordMap.Results results = map.apply(input, written, slices.count(), Slices.BATCH_BYTES);
            List<ArrowArray> columns = new ArrayList<>(out.writeColumns(made, results.columns(), buffers));
            if (effect != Effect.MAP) columns.addAll(slices.share(buffers, written, results.rows()));
            written += results.rows();
            return ArrowArray.of(buffers, results.rows(), new BitSet(), columns);
        }
    }

    private final class Batches implements JavaStream.Producer {
        private final RowReader<A> reader;
        private final Slices slices;
        private final List<ArrowType> made;
        private final Optional<Object> model;
        private Iterator<? extends @Nullable Object> results = Collections.emptyIterator();

        /** The results of the current slice that were written. */
        private int written;

        Batches(RowReader<A> reader, Slices slices, List<ArrowType> made, Optional<Object> model) {
            this.reader = reader;
            this.slices = slices;
            this.made = made;
            this.model = model;
        }

        @Override
        public @Nullable ArrowArray next(Buffers buffers) throws Exception {
            try {
                while (!results.hasNext()) {
                    if (effect != Effect.MAP && written < slices.count()) throw wrongCount("fewer");
                    if (!slices.next()) return null;
                    results = function.apply(model, reader.rows(reader.copy(slices)));
                    written = 0;
                }
                return write(out.take(results), buffers);
            } catch (BatchFunction.Thrown e) {
                throw (Exception) Objects.requireNonNull(e.getCause());
            }
        }

        private ArrowArray write(@Nullable Object[] rows, Buffers buffers) {
            List<ArrowArray> columns = new ArrayList<>(out.write(made, rows, buffers));
            if (effect != Effect.MAP) {
                if (written + rows.length > slices.count()) throw wrongCount("more");
                if (effect == Effect.FILTER && Arrays.asList(rows).contains(null))
                    throw new TableException(
                            TableException.Code.TABLE_BAD_VALUE, "A filter has returned null. Return true or false.");
                columns.addAll(slices.share(buffers, written, rows.length));
                written += rows.length;
            }
            return ArrowArray.of(buffers, rows.length, new BitSet(), columns);
        }

        private TableException wrongCount(String comparison) {
            return new TableException(
                    TableException.Code.TABLE_BAD_VALUE,
                    "The function of withColumns has returned " + comparison + " results than the " + slices.count()
                            + " rows of its batch. Return one for each row, in order, or use mapBatches.");
        }
    }
}
