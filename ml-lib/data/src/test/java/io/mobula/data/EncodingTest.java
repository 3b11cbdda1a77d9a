package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.resource.Resources;
import io.mobula.train.Trainer;
import io.mobula.train.data.Dataset;
import io.mobula.train.feature.EncodedBlock;
import io.mobula.train.feature.EncodedData;
import io.mobula.train.feature.EncodedRow;
import io.mobula.train.feature.EncoderException;
import io.mobula.train.feature.FeatureEncoder;
import io.mobula.train.feature.Features;
import io.mobula.train.feature.RowModel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EncodingTest extends TableFixture {
    record Flight(String origin, long gate, double distance, boolean late) {}

    private static final List<Flight> FLIGHTS = IntStream.range(0, 300)
            .mapToObj(i -> new Flight("A" + i / 70, i % 3, i % 11 == 0 ? Double.NaN : i, i % 2 == 0))
            .toList();

    /** The same rows in two files, with both kinds of missing numbers. */
    private DataTable flights() {
        String select = "SELECT 'A' || i // 70 AS origin, i % 3 AS gate, CASE WHEN i % 22 = 0 THEN NULL"
                + " WHEN i % 11 = 0 THEN 'NaN'::DOUBLE ELSE i END AS distance, i % 2 = 0 AS late FROM ";
        return DataTable.parquet(parquet("a.parquet", select + "range(100) t(i)"))
                .union(DataTable.parquet(parquet("b.parquet", select + "range(100, 300) t(i)")));
    }

    @Test
    void aTableIsFittedAndEncodedLikeTheListOfItsRows() {
        Features[] features = {
            Features.categories("origin").mostFrequent(3),
            Features.oneHot("gate"),
            Features.numbers("distance").standardized().missingAsMean()
        };
        DataTable table = flights();
        FeatureEncoder encoder = table.fitEncoder(mobula, features);
        EncodedBlock encoded = table.encode(mobula, encoder, "late").share(0, 1);

        EncodedBlock expected = EncodedBlock.of(FLIGHTS, FeatureEncoder.fit(FLIGHTS, features), "late");
        assertEquals(List.of("A0", "A1", "A2"), encoder.categories("origin"));
        assertArrayEquals(expected.features(), encoded.features(), 1e-6f);
        assertArrayEquals(expected.labels(), encoded.labels());
    }

    @Test
    void theRanksOfATrainerReadEachRowOnce() {
        DataTable table = flights().where("isfinite(distance)");
        EncodedData data = table.encode(mobula, table.fitEncoder(mobula, Features.numbers("distance")), "late");
        Dataset<EncodedRow> rows = data.dataset().shuffled(1);
        List<List<Integer>> shares = Trainer.workers(2)
                .resources(Resources.cpus(0.1))
                .display(Trainer.Display.NONE)
                .<List<Integer>>fit(
                        mobula,
                        "rows",
                        worker -> worker.share(rows).stream()
                                .map(row -> (int) row.features()[0])
                                .toList())
                .values();
        assertEquals(
                IntStream.range(0, 300).filter(i -> i % 11 != 0).boxed().toList(),
                shares.stream().flatMap(List::stream).sorted().toList());
    }

    /** Predicts the gate, and then zeros. */
    private record Gates(int outputs) implements RowModel {
        @Override
        public List<String> columns() {
            return List.of("gate");
        }

        @Override
        public float[][] predictAll(List<?> rows) {
            FeatureEncoder encoder = FeatureEncoder.fit(List.of(), Features.numbers("gate"));
            return rows.stream()
                    .map(row -> Arrays.copyOf(encoder.encodeAll(List.of(row)), outputs))
                    .toArray(float[][]::new);
        }
    }

    @Test
    void aPredictionIsANumberOrAList() {
        DataTable scored = flights().withPrediction("one", new Gates(1)).withPrediction("two", new Gates(2));
        assertEquals(
                List.of(List.of(300L, "FLOAT", "FLOAT[]")),
                query("SELECT count(*), min(typeof(one)), min(typeof(two)) " + written(scored)
                        + " WHERE one = gate AND two = [gate, 0]"));
        DataTable without = flights().drop("gate").withPrediction("one", new Gates(1));
        assertFails(TableException.Code.TABLE_BAD_COLUMN, () -> without.schema(mobula), "'gate'");
    }

    @Test
    void wrongColumnsAndValuesAreRefused() {
        DataTable table = flights();
        assertFails(
                TableException.Code.TABLE_BAD_COLUMN,
                () -> table.fitEncoder(mobula, Features.numbers("origin")),
                "VARCHAR");
        FeatureEncoder encoder = table.fitEncoder(mobula, Features.numbers("distance"));
        assertFails(TableException.Code.TABLE_BAD_COLUMN, () -> table.encode(mobula, encoder, "lat"), "'late'");
        assertEquals(
                EncoderException.Code.ENCODER_VALUE_MISSING,
                assertThrows(EncoderException.class, () -> table.encode(mobula, encoder, "late"))
                        .code());
        assertEquals(
                EncoderException.Code.ENCODER_CANNOT_FIT,
                assertThrows(
                                EncoderException.class,
                                () -> table.where("false")
                                        .fitEncoder(
                                                mobula, Features.numbers("gate").standardized()))
                        .code());
    }
}
