package io.mobula.data;

import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.data.batch.ArrowStep;
import io.mobula.data.batch.BatchFunction;
import io.mobula.data.batch.DriverRows;
import io.mobula.data.batch.JavaStep;
import io.mobula.data.batch.JavaStep.Effect;
import io.mobula.data.batch.ListSource;
import io.mobula.data.batch.PythonStep;
import io.mobula.data.batch.RowWriter;
import io.mobula.data.csv.CsvFormat;
import io.mobula.data.csv.CsvSource;
import io.mobula.data.file.Destination;
import io.mobula.data.file.FileFormat;
import io.mobula.data.file.FileOutput;
import io.mobula.data.file.Gzipped;
import io.mobula.data.file.WholeFiles;
import io.mobula.data.jdbc.JdbcOutput;
import io.mobula.data.jdbc.JdbcSource;
import io.mobula.data.json.JsonFormat;
import io.mobula.data.json.JsonSource;
import io.mobula.data.operator.Columns;
import io.mobula.data.operator.Count;
import io.mobula.data.operator.Expressions;
import io.mobula.data.operator.Group;
import io.mobula.data.operator.Join;
import io.mobula.data.operator.Limit;
import io.mobula.data.operator.Preview;
import io.mobula.data.operator.Sort;
import io.mobula.data.operator.Union;
import io.mobula.data.parquet.ParquetFormat;
import io.mobula.data.parquet.ParquetSource;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Source;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import io.mobula.python.PythonBatches;
import io.mobula.train.feature.EncodedData;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.Features;
import io.mobula.train.feature.RowModel;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table whose rows are computed in parallel when an action asks for them.
 *
 * {@snippet :
 * DataTable late = DataTable.parquet("flights/*.parquet").where("delay > 15");
 * long rows = late.writeParquet(mobula, "late-flights");
 * }
 *
 * <p>Static methods name the input, and operators return a new table; neither reads anything. Actions are the methods
 * that take a {@link Mobula}. Each action reads the input again. Rows keep their order unless an operator says
 * otherwise.
 *
 * <p>Thread safety: immutable. A task may capture a table.
 *
 * <p>Failure: actions throw {@link TableException}, also for mistakes in operators, such as an unknown column. They find
 * those before they start a task.
 */
public final class DataTable implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int DEFAULT_MAX_ROWS = 1_000_000;

    private final Plan plan;
    private final Limits limits;

    private DataTable(Plan plan, Limits limits) {
        this.plan = plan;
        this.limits = limits;
    }

    // Sources

    /**
     * The rows of Parquet files, in the order of their paths. All files must have the same columns and types.
     *
     * @param pattern a file, a folder, or a path with {@code *}, {@code **} or {@code ?}
     */
    public static DataTable parquet(String pattern) {
        return parquet(pattern, IfColumnsDiffer.FAIL);
    }

    public static DataTable parquet(String pattern, IfColumnsDiffer rule) {
        return from(new ParquetSource(pattern, rule));
    }

    /** The rows of CSV files, which may be packed with gzip. The first action also reads them to find their types. */
    public static DataTable csv(String pattern) {
        return csv(pattern, Csv.detect());
    }

    public static DataTable csv(String pattern, Csv options) {
        return from(new CsvSource(pattern, options.options()));
    }

    /** The rows of JSON Lines files, with a column for each key of any row. {@code textColumns} are read as text. */
    public static DataTable jsonLines(String pattern, String... textColumns) {
        return from(new JsonSource(pattern, List.of(textColumns)));
    }

    /** One row for each file, with the columns {@code path}, {@code size} and {@code bytes}. */
    public static DataTable files(String pattern) {
        return from(new WholeFiles(pattern));
    }

    /** The result of a query, which one task reads. */
    public static DataTable jdbc(Jdbc database, String query) {
        return from(new JdbcSource(database.database(), query, null, 1));
    }

    /** The result of a query, in ranges of a column of whole numbers, each in its own transaction. With {@code ORDER BY} there is one range. */
    public static DataTable jdbc(Jdbc database, String query, String splitColumn, int shards) {
        return from(new JdbcSource(database.database(), query, splitColumn, shards));
    }

    /** The records of a list, with a column for each component. */
    public static DataTable of(List<? extends Record> rows) {
        if (rows.isEmpty()) throw new IllegalArgumentException("An empty list has no columns. Use of(type, rows)");
        return from(new ListSource(RowWriter.records(rows.getFirst().getClass()), rows));
    }

    /** Like {@link #of(List)}, for a list that may be empty. */
    public static <T extends Record> DataTable of(Class<T> type, List<T> rows) {
        return from(new ListSource(RowWriter.records(type), rows));
    }

    /** Rows without a record. Each map must have exactly the schema's names. */
    public static DataTable of(Schema schema, List<? extends Map<String, ?>> rows) {
        return from(new ListSource(RowWriter.maps(schema), rows));
    }

    // Operators on single rows

    /** Keeps these columns, in this order. The names are plain text, not SQL. */
    public DataTable select(String... columns) {
        return then(new Columns.Select(List.of(columns)));
    }

    public DataTable drop(String... columns) {
        return then(new Columns.Drop(List.of(columns)));
    }

    public DataTable rename(String from, String to) {
        return then(new Columns.Rename(from, to));
    }

    /** Keeps the rows for which a SQL condition is true, such as {@code "delay > 15 AND origin = 'SFO'"}. */
    public DataTable where(String condition) {
        return then(new Expressions.Where(condition));
    }

    /** Adds a column that a SQL expression computes, or replaces the column of that name. */
    public DataTable withColumn(String name, String expression) {
        return then(new Expressions.WithColumn(name, expression));
    }

    // Functions in Java

    /**
     * Replaces each row by the record that a function returns. The function may run again for a row after a fault.
     *
     * @param in a record, of which only the components are read; {@link Row}; or the type of the table's only column
     */
    public <A, B extends Record> DataTable map(Class<A> in, Class<B> out, Fn<? super A, ? extends B> function) {
        return then(JavaStep.of(Effect.MAP, in, RowWriter.records(out), new BatchFunction.EachRow<>(function)));
    }

    /** Like {@link #map(Class, Class, Fn)}, for results without a record. Each must have exactly the schema's names. */
    public <A> DataTable map(Class<A> in, Schema out, Fn<? super A, ? extends Map<String, ?>> function) {
        return then(JavaStep.of(Effect.MAP, in, RowWriter.maps(out), new BatchFunction.EachRow<>(function)));
    }

    /** Replaces each row by any number of records. They are taken one by one, so they need not fit in memory. */
    public <A, B extends Record> DataTable flatMap(
            Class<A> in, Class<B> out, Fn<? super A, ? extends Iterable<? extends B>> function) {
        return then(JavaStep.of(Effect.MAP, in, RowWriter.records(out), new BatchFunction.Flat<>(function)));
    }

    /** Keeps the rows for which a function is true, with all their columns. {@link #where} is faster. */
    public <A> DataTable filter(Class<A> in, Fn<? super A, Boolean> condition) {
        var keep = RowWriter.values("filter", boolean.class);
        return then(JavaStep.of(Effect.FILTER, in, keep, new BatchFunction.EachRow<>(condition)));
    }

    /** Adds a column that a function computes, or replaces the column of that name. */
    public <A, V> DataTable withColumn(
            String name, Class<A> in, Class<V> type, Fn<? super A, ? extends @Nullable V> function) {
        return then(JavaStep.of(Effect.ADD, in, RowWriter.values(name, type), new BatchFunction.EachRow<>(function)));
    }

    /** Adds the components of a function's result as columns, or replaces the columns of those names. */
    public <A, B extends Record> DataTable withColumns(Class<A> in, Class<B> out, Fn<? super A, ? extends B> function) {
        return then(JavaStep.of(Effect.ADD, in, RowWriter.records(out), new BatchFunction.EachRow<>(function)));
    }

    /** Adds columns on a pool of actors. The function returns one record for each row of its batch, in order. */
    public <M, A, B extends Record> DataTable withColumns(
            Class<A> in, Class<B> out, Actors<M> actors, Actors.Function<M, A, B> function) {
        return with(actors.running(Effect.ADD, in, out, function));
    }

    /** Replaces each batch of at most {@code batchSize} rows by any number of records. */
    public <A, B extends Record> DataTable mapBatches(
            Class<A> in, Class<B> out, int batchSize, Fn<List<A>, ? extends List<? extends B>> function) {
        return then(
                new JavaStep<>(Effect.MAP, in, RowWriter.records(out), batchSize, new BatchFunction.Whole<>(function)));
    }

    /** Replaces each batch by any number of records, on a pool of actors that each hold a model. */
    public <M, A, B extends Record> DataTable mapBatches(
            Class<A> in, Class<B> out, Actors<M> actors, Actors.Function<M, A, B> function) {
        return with(actors.running(Effect.MAP, in, out, function));
    }

    /** Replaces each batch by the rows with these columns that a Python object returns for it. */
    public DataTable mapBatches(Schema out, Actors<PythonBatches> actors) {
        return with(actors.running(new PythonStep(out, actors.batchSize())));
    }

    /** Adds or replaces a column with a model's prediction: a {@code FLOAT}, or a list of them for several classes. */
    public DataTable withPrediction(String name, RowModel model) {
        return with(input -> new Prediction(input, name, model));
    }

    /** Replaces each batch of at most {@code batchSize} rows, as Arrow's vectors, by any number of rows. */
    public DataTable mapArrow(Schema out, int batchSize, ArrowFunction function) {
        return then(ArrowStep.of(out, batchSize, function));
    }

    public <M> DataTable mapArrow(Schema out, Actors<M> actors, ArrowFunction.WithModel<M> function) {
        return with(actors.running(ArrowStep.withModel(out, actors.batchSize(), function)));
    }

    // Operators on the whole table

    /** The first rows. */
    public DataTable limit(long rows) {
        return with(input -> Limit.of(input, rows));
    }

    /** These rows, and then those of the other table. Both must have the same columns and types. */
    public DataTable union(DataTable other) {
        return union(other, IfColumnsDiffer.FAIL);
    }

    public DataTable union(DataTable other, IfColumnsDiffer rule) {
        return new DataTable(new Union(plan, other.plan, rule), limits.or(other.limits));
    }

    /** Groups the rows with equal values in these columns. Without columns, all rows are one group. */
    public GroupedTable groupBy(String... columns) {
        return new GroupedTable(this, List.of(columns));
    }

    /** One of each set of equal rows, in no particular order. */
    public DataTable distinct() {
        return with(Group::distinct);
    }

    /** An inner join; see {@link #join(DataTable, JoinType, String...)}. */
    public DataTable join(DataTable other, String... keys) {
        return join(other, JoinType.INNER, keys);
    }

    /**
     * Pairs the rows that have equal values in the key columns, in no particular order. A null equals nothing. The
     * result has this table's columns, and then the other's without the keys; only keys may have the same name in both.
     *
     * <p>Cost: the other table is stored. If it is small, this one is not, so pass the smaller table.
     */
    public DataTable join(DataTable other, JoinType type, String... keys) {
        if (keys.length == 0) throw new IllegalArgumentException("join needs a key column");
        return new DataTable(new Join(plan, other.plan, type, List.of(keys)), limits.or(other.limits));
    }

    /**
     * Sorts the rows. Equal rows keep their order, and nulls come last.
     *
     * @param terms as in SQL's {@code ORDER BY}, such as {@code "delay DESC"} or {@code "lower(name) NULLS FIRST"}
     */
    public DataTable sort(String... terms) {
        if (terms.length == 0) throw new IllegalArgumentException("sort needs a column or an expression");
        return with(input -> new Sort(input, List.of(terms)));
    }

    /** Keeps each row with this probability. The same input and seed give the same rows. */
    public DataTable sample(double share, long seed) {
        return split(Split.shares(share, 1 - share).seed(seed)).getFirst();
    }

    /** The same as {@code split(Split.shares(shares))}. */
    public List<DataTable> split(double... shares) {
        return split(Split.shares(shares));
    }

    /** Divides the rows at random into one table for each share. */
    public List<DataTable> split(Split split) {
        return IntStream.range(0, split.parts())
                .mapToObj(part -> with(input -> split.part(input, part, limits)))
                .toList();
    }

    // Limits

    /** Sets the size of the pieces that tasks work on, for all actions of the new table. Default: 64 MiB. */
    public DataTable shardSize(Bytes size) {
        return new DataTable(plan, new Limits(size.count(), limits.memoryBytes()));
    }

    /** Sets the memory that DuckDB may use in each task, for all actions of the new table. Default: 1 GiB. */
    public DataTable taskMemory(Bytes size) {
        return new DataTable(plan, new Limits(limits.shardBytes(), size.count()));
    }

    // Actions

    /** The columns and their types. It reads only as much of the input as it needs to know them. */
    public Schema schema(Mobula mobula) {
        return run(mobula, (_, stage) -> stage.schema());
    }

    /** The operators in the order in which they run, one on each line. It reads nothing. */
    public String explain() {
        return plan.explain();
    }

    /** Prints the first 10 rows to the standard output. */
    public void show(Mobula mobula) {
        show(mobula, 10);
    }

    public void show(Mobula mobula, int rows) {
        if (rows < 0) throw new IllegalArgumentException("The number of rows must not be negative: " + rows);
        String text = limit(rows + 1L).run(mobula, (job, stage) -> Preview.of(job, stage, rows));
        System.out.print(text);
    }

    public long count(Mobula mobula) {
        return run(mobula, Count::of);
    }

    /** Writes a folder of Parquet files, which appears when all are complete. Returns the number of rows. */
    public long writeParquet(Mobula mobula, String folder) {
        return writeParquet(mobula, folder, IfExists.FAIL);
    }

    public long writeParquet(Mobula mobula, String folder, IfExists ifExists) {
        return write(mobula, new ParquetFormat(), folder, ifExists);
    }

    /** Writes a folder of CSV files, with gzip if its name ends with {@code .gz}. Returns the number of rows. */
    public long writeCsv(Mobula mobula, String folder) {
        return writeCsv(mobula, folder, IfExists.FAIL);
    }

    public long writeCsv(Mobula mobula, String folder, IfExists ifExists) {
        return write(mobula, Gzipped.ifNamed(folder, new CsvFormat()), folder, ifExists);
    }

    /** Writes a folder of JSON Lines files, with gzip if its name ends with {@code .gz}. Returns the number of rows. */
    public long writeJsonLines(Mobula mobula, String folder) {
        return writeJsonLines(mobula, folder, IfExists.FAIL);
    }

    public long writeJsonLines(Mobula mobula, String folder, IfExists ifExists) {
        return write(mobula, Gzipped.ifNamed(folder, new JsonFormat()), folder, ifExists);
    }

    /** Writes all rows into an existing table of a database, in one transaction. Returns their number. */
    public long writeJdbc(Mobula mobula, Jdbc database, String table, Jdbc.Mode mode) {
        return run(mobula, (job, stage) -> new JdbcOutput(job, database.database(), table).write(stage, mode));
    }

    /** Fits an encoder. It reads the table once for all means and scales, and once for each column of categories. */
    public FeatureEncoder fitEncoder(Mobula mobula, Features... features) {
        return Encoding.fit(mobula, this, features);
    }

    /**
     * Encodes all rows for training, in order. The column {@code label} must hold numbers or booleans.
     *
     * <p>Failure: {@code EncoderException} for a row that the encoder refuses.
     */
    public EncodedData encode(Mobula mobula, FeatureEncoder encoder, String label) {
        return run(mobula, (job, stage) -> Encoding.encode(job, stage, encoder, label));
    }

    /** All rows, as records or {@link Row}s. Failure: {@code TABLE_TOO_MANY_ROWS} above 1,000,000 rows. */
    public <T> List<T> toList(Mobula mobula, Class<T> type) {
        return toList(mobula, type, DEFAULT_MAX_ROWS);
    }

    /** All rows. Failure: {@code TABLE_TOO_MANY_ROWS} if there are more than {@code maxRows}. */
    public <T> List<T> toList(Mobula mobula, Class<T> type, int maxRows) {
        return run(mobula, (job, stage) -> DriverRows.list(job, stage, type, maxRows));
    }

    /** The rows in order, computed only a few shards ahead of the reader. Close the stream after use. */
    public <T> Stream<T> stream(Mobula mobula, Class<T> type) {
        var job = new Job(mobula, limits);
        try {
            return DriverRows.stream(job, job.open(plan), type);
        } catch (RuntimeException | Error e) {
            job.close();
            throw e;
        }
    }

    static DataTable from(Source source) {
        return from(new Plan.Read(source));
    }

    static DataTable from(Plan plan) {
        return new DataTable(plan, Limits.DEFAULT);
    }

    DataTable then(Step step) {
        return new DataTable(new Plan.Then(plan, step), limits);
    }

    DataTable with(UnaryOperator<Plan> operator) {
        return new DataTable(operator.apply(plan), limits);
    }

    /** Plans this table, runs the action, and frees what the job has stored or started. */
    <R> R run(Mobula mobula, BiFunction<Job, Stage, R> action) {
        try (var job = new Job(mobula, limits)) {
            return action.apply(job, job.open(plan));
        }
    }

    private long write(Mobula mobula, FileFormat format, String folder, IfExists ifExists) {
        return run(mobula, (job, stage) -> FileOutput.write(job, stage, format, Destination.of(folder, ifExists)));
    }
}
