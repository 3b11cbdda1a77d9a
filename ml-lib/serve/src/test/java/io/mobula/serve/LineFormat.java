package io.mobula.serve;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.spi.ModelFormat;
import io.mobula.serve.spi.OpenModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A model format for tests. Its file {@code slope.txt} holds the number by which the model multiplies the column x. */
public class LineFormat implements ModelFormat {
    /** A second format, for a folder that has two models. */
    public static final class Second extends LineFormat {
        @Override
        public boolean isIn(Path folder) {
            return Files.exists(folder.resolve("second.txt"));
        }
    }

    private record Line(double slope) implements OpenModel<Double> {
        @Override
        public ModelSignature signature() {
            return ModelSignature.none().input("x", Datatype.FP64, -1).output("y", Datatype.FP64, -1);
        }

        @Override
        public Double read(Map<String, ?> row) {
            if (row.get("x") instanceof Number x) return x.doubleValue();
            throw new BadRequest("x is no number");
        }

        @Override
        public List<Map<String, Object>> predict(List<Double> rows) {
            if (rows.isEmpty()) throw new IllegalArgumentException("no rows");
            return rows.stream()
                    .map(x -> Map.<String, Object>of("y", slope * x))
                    .toList();
        }

        @Override
        public InferResponse infer(InferRequest request) {
            Tensor x = request.input("x");
            return InferResponse.of(Tensor.fp64(
                    "y",
                    x.shape(),
                    Arrays.stream(x.doubles()).map(each -> slope * each).toArray()));
        }
    }

    @Override
    public boolean isIn(Path folder) {
        return Files.exists(folder.resolve("slope.txt"));
    }

    @Override
    public OpenModel<?> open(Path folder) throws IOException {
        return new Line(Double.parseDouble(Files.readString(folder.resolve("slope.txt"))));
    }
}
