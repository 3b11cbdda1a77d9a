package io.mobula.data.provider;

import io.mobula.api.ActorFactory;
import io.mobula.api.Fn;
import io.mobula.data.Actors;
import io.mobula.data.Column;
import io.mobula.data.Csv;
import io.mobula.data.CsvReport;
import io.mobula.data.DataTable;
import io.mobula.data.JoinType;
import io.mobula.data.Schema;
import io.mobula.data.TableAssets;
import io.mobula.data.TableException;
import io.mobula.data.sql.Sql;
import io.mobula.python.PythonBatches;
import io.mobula.workflow.catalog.StepLocations;
import io.mobula.workflow.spi.TableProvider;
import io.mobula.workflow.spi.TableStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Inspects CSV files for a scan, and runs the steps {@code table}. */
public final class Tables implements TableProvider {
    public Tables() {}

    @Override
    public CsvFindings inspect(String pattern) {
        try {
            CsvReport report = Csv.detect().inspect(pattern);
            return new CsvFindings(report.options().toMap(), report.notes(), Optional.empty());
        } catch (TableException refusal) {
            return new CsvFindings(Map.of(), List.of(), Optional.of(refusal.detail()));
        }
    }

    @Override
    public long run(TableStep step) {
        return run(step, table -> step.map().map(mapper -> map(table, mapper)).orElse(table));
    }

    @Override
    @SuppressWarnings("unchecked") // the module of the interface cannot name the class
    public long run(TableStep step, TableStep.PythonPool pool, ActorFactory<?> model) {
        var columns = new Schema(IntStream.range(0, pool.columns().size())
                .mapToObj(i -> new Column(pool.columns().get(i), pool.types().get(i)))
                .toList());
        var actors = Actors.of((ActorFactory<PythonBatches>) model)
                .count(pool.actors())
                .batchSize(pool.batch())
                .resources(pool.each());
        return run(step, table -> table.mapBatches(columns, actors));
    }

    private static long run(TableStep step, UnaryOperator<DataTable> map) {
        var partition = new PartitionValues();
        DataTable table = TableAssets.read(step.read());
        for (TableStep.Join join : step.joins()) table = join(table, join);
        for (Map.Entry<String, String> column : step.add().entrySet())
            table = table.withColumn(column.getKey(), partition.bind(column.getValue()));
        if (step.where().isPresent())
            table = table.where(partition.bindCondition(step.where().get()));
        if (partition.isIgnored() && !readsPartitions(step))
            throw new IllegalArgumentException(
                    "Each partition of asset '%s' would get all rows of '%s', which has no partitions. Choose its rows, as in \"where: day = $partition\", without quotes around $partition"
                            .formatted(step.output(), step.read()));
        table = map.apply(table);
        if (step.group().isPresent()) table = group(table, step.group().get(), partition);
        if (!step.select().isEmpty()) table = table.select(step.select().toArray(String[]::new));
        if (step.distinct()) table = table.distinct();
        if (!step.sort().isEmpty())
            table = table.sort(step.sort().stream().map(partition::bind).toArray(String[]::new));
        return TableAssets.save(step.output(), table);
    }

    private static boolean readsPartitions(TableStep step) {
        return Stream.concat(Stream.of(step.read()), step.joins().stream().map(TableStep.Join::asset))
                .flatMap(asset -> StepLocations.current().read(asset).stream())
                .anyMatch(part -> part.use().partition().isPresent());
    }

    private static DataTable join(DataTable table, TableStep.Join join) {
        DataTable other = TableAssets.read(join.asset());
        if (!join.drop().isEmpty()) other = other.drop(join.drop().toArray(String[]::new));
        for (Map.Entry<String, String> key : join.on().entrySet())
            if (!key.getKey().equals(key.getValue())) other = other.rename(key.getValue(), key.getKey());
        return table.join(
                other,
                join.isLeft() ? JoinType.LEFT : JoinType.INNER,
                join.on().keySet().toArray(String[]::new));
    }

    private static DataTable group(DataTable table, TableStep.Group group, PartitionValues partition) {
        return table.groupBy(group.by().toArray(String[]::new))
                .aggregate(group.compute().entrySet().stream()
                        .map(column -> partition.bind(column.getValue()) + "\nAS " + Sql.name(column.getKey()))
                        .toArray(String[]::new));
    }

    @SuppressWarnings("unchecked") // the reader of the file has checked the class
    private static DataTable map(DataTable table, TableStep.Mapper mapper) {
        Class<?> type = mapper.type();
        Actors<Fn<List<Record>, List<Record>>> actors = Actors.of(() -> {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Fn<List<Record>, List<Record>>) constructor.newInstance();
        });
        return table.mapBatches(
                (Class<Record>) mapper.input(),
                (Class<Record>) mapper.output(),
                actors.count(mapper.actors()).batchSize(mapper.batch()),
                Fn::apply);
    }
}
