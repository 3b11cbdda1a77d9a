package io.mobula.data;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.data.file.Destination;
import io.mobula.data.file.FileFormat;
import io.mobula.data.file.FileOutput;
import io.mobula.data.operator.Count;
import io.mobula.data.operator.Expressions;
import io.mobula.data.parquet.ParquetFormat;
import io.mobula.data.parquet.ParquetSource;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Source;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import java.io.Serializable;
import java.util.function.BiFunction;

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
        return from(new ParquetSource(pattern));
    }

    // Operators on single rows

    /** Keeps the rows for which a SQL condition is true, such as {@code "delay > 15 AND origin = 'SFO'"}. */
    public DataTable where(String condition) {
        return then(new Expressions.Where(condition));
    }

    /** Adds a column that a SQL expression computes, or replaces the column of that name. */
    public DataTable withColumn(String name, String expression) {
        return then(new Expressions.WithColumn(name, expression));
    }

    // Operators on the whole table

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

    static DataTable from(Source source) {
        return new DataTable(new Plan.Read(source), Limits.DEFAULT);
    }

    DataTable then(Step step) {
        return new DataTable(new Plan.Then(plan, step), limits);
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
