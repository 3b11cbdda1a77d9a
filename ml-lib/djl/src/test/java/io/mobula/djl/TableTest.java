package io.mobula.djl;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.data.DataTable;
import io.mobula.djl.Fixtures.Point;
import io.mobula.train.TrainException;
import io.mobula.train.data.Dataset;
import io.mobula.train.feature.EncodedRow;
import io.mobula.train.feature.Features;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@NeedsPyTorch
class TableTest {
    private static final List<Point> POINTS = Fixtures.points(100, 1);

    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.embedded());

    private <T> ModelState train(int ranks, Dataset<T> data, Encoder<T> encoder) {
        return Fixtures.trainer(ranks)
                .<ModelState>fit(mobula, "points", worker -> {
                    try (ParallelModel model =
                            Fixtures.classifier(worker).seed(1).build(Fixtures.network(8), Fixtures.INPUT)) {
                        var _ = model.train(worker.batches(data, 16).epoch(0), encoder);
                        return model.state();
                    }
                })
                .value();
    }

    private Dataset<EncodedRow> encoded(DataTable table) {
        var encoder = table.fitEncoder(mobula, Features.numbers("x", "y").keepMissing());
        return table.withColumn("inside", "x * x + y * y < 1.4")
                .encode(mobula, encoder, "inside")
                .dataset();
    }

    @Test
    void aTableGivesTheSameModelAsTheListOfItsRows() {
        DataTable table = DataTable.of(POINTS.subList(0, 30)).union(DataTable.of(POINTS.subList(30, 100)));
        Dataset<EncodedRow> rows = encoded(table);
        Dataset<Point> points = Dataset.ofRows(POINTS);
        Fixtures.assertSameParameters(train(2, points, Fixtures::encode), train(2, rows, Examples::ofRows), 1e-6f);
    }

    @Test
    void aMissingValueIsRefused() {
        Dataset<EncodedRow> rows = encoded(DataTable.of(List.of(new Point(1, Float.NaN))));
        String message = assertThrows(TrainException.class, () -> train(1, rows, Examples::ofRows))
                .getMessage();
        assertTrue(message.contains("Feature 1 of a row is NaN"), message);
    }
}
