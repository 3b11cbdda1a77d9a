package io.mobula.data;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.data.batch.RowReader;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.KeptResults;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Sql;
import io.mobula.train.feature.EncodedBlock;
import io.mobula.train.feature.EncodedData;
import io.mobula.train.feature.EncodedData.Part;
import io.mobula.train.feature.EncoderException;
import io.mobula.train.feature.EncoderFitter;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fits encoders to tables by SQL, and encodes tables with the code that also encodes single rows. */
final class Encoding {
    private static final Pattern NUMBER_TYPE =
            Pattern.compile("BOOLEAN|FLOAT|DOUBLE|U?(INTEGER|(TINY|SMALL|BIG|HUGE)INT)|DECIMAL\\(\\d+,\\d+\\)");
    private static final List<String> STATISTICS = List.of("avg", "stddev_pop", "min", "max");

    private Encoding() {}

    static FeatureEncoder fit(Mobula mobula, DataTable table, Features... features) {
        var fitter = new EncoderFitter(features);
        Schema schema = table.schema(mobula);
        for (Features each : features) {
            for (String name : each.columns()) {
                Column column = schema.column(name);
                if (each instanceof Features.Numbers
                        && !NUMBER_TYPE.matcher(column.type()).matches())
                    throw new TableException(
                            TableException.Code.TABLE_BAD_COLUMN,
                            "The column '" + name + "' has the type " + column.type()
                                    + ", which is not a number. Convert it, or use Features.categories.");
            }
        }
        if (!fitter.summarizedColumns().isEmpty()) summarize(mobula, table, fitter);
        for (String column : fitter.countedColumns()) count(mobula, table, column, fitter);
        return fitter.finish();
    }

    private static void summarize(Mobula mobula, DataTable table, EncoderFitter fitter) {
        List<String> columns = fitter.summarizedColumns();
        var aggregates = new ArrayList<String>();
        for (int i = 0; i < columns.size(); i++) {
            String value = "nullif(CAST(" + Sql.name(columns.get(i)) + " AS DOUBLE), 'NaN'::DOUBLE)";
            for (String statistic : STATISTICS)
                aggregates.add(statistic + "(" + value + ") AS mobula_" + statistic + i);
        }
        Row row = table.groupBy()
                .aggregate(aggregates.toArray(String[]::new))
                .toList(mobula, Row.class)
                .getFirst();
        for (int i = 0; i < columns.size(); i++) {
            if (row.isNull("mobula_avg" + i)) continue;
            fitter.summary(
                    columns.get(i),
                    new EncoderFitter.Summary(
                            row.getDouble("mobula_avg" + i),
                            row.getDouble("mobula_stddev_pop" + i),
                            row.getDouble("mobula_min" + i),
                            row.getDouble("mobula_max" + i)));
        }
    }

    private static void count(Mobula mobula, DataTable table, String column, EncoderFitter fitter) {
        DataTable counts = table.select(column)
                .rename(column, "category")
                .where("category IS NOT NULL")
                .groupBy("category")
                .aggregate("count(*) AS total");
        try (Stream<Row> rows = counts.stream(mobula, Row.class)) {
            rows.forEach(
                    row -> fitter.count(column, Objects.requireNonNull(row.get("category")), row.getLong("total")));
        }
    }

    static EncodedData encode(Job job, Stage stage, FeatureEncoder encoder, String label) {
        var _ = EncodedBlock.of(List.of(), encoder, label); // checks the label before a task starts
        var used = new Schema(Stream.concat(encoder.columns().stream(), Stream.of(label))
                .map(name -> new Column(name, stage.schema().column(name).type()))
                .toList());
        try {
            List<Part> parts = KeptResults.of(
                    job,
                    "encode",
                    stage,
                    new Encode(used, encoder, label),
                    (result, rows) -> new InStore(result, Math.toIntExact(rows)));
            return EncodedData.ofParts(encoder, parts);
        } catch (MobulaException e) {
            throw e.cause(EncoderException.class).orElseThrow(() -> e);
        }
    }

    static List<?> maps(List<Row> rows) {
        return rows.stream().map(Row::asMap).toList();
    }

    /** The result of a task. */
    private record InMemory(EncodedBlock fetch) implements Part {
        @Override
        public int rows() {
            return fetch.rows();
        }
    }

    /** The driver's handle for such a result. */
    private record InStore(ObjectRef<Sink.Output<Part>> result, int rows) implements Part {
        @Override
        public EncodedBlock fetch() {
            EncodedBlock block = result.get().value().fetch();
            if (block.rows() == rows) return block;
            throw new TableException(
                    TableException.Code.TABLE_QUERY_FAILED,
                    "A lost shard was encoded again, and now has " + block.rows() + " rows instead of " + rows
                            + ". Use only functions that give the same result each time, or write the table first.");
        }
    }

    /** @param used the columns as the encoder spells them */
    private record Encode(Schema used, FeatureEncoder encoder, String label) implements Sink<Part> {
        @Override
        public Output<Part> write(ShardRun run, Relation rows) {
            String query = used.names().stream()
                    .map(name -> Sql.name(name) + " AS " + Sql.name(name))
                    .collect(Collectors.joining(", ", "SELECT ", rows.from()));
            var blocks = new ArrayList<EncodedBlock>();
            RowReader.batches(
                    run.session(),
                    new Relation(query, used),
                    Row.class,
                    batch -> blocks.add(EncodedBlock.of(maps(batch), encoder, label)));
            EncodedBlock all = EncodedBlock.join(blocks);
            return new Output<>(new InMemory(all), all.rows());
        }
    }
}
