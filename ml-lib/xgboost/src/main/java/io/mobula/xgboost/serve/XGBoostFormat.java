package io.mobula.xgboost.serve;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.spi.ModelFormat;
import io.mobula.serve.spi.OpenModel;
import io.mobula.serve.spi.TensorValues;
import io.mobula.train.feature.EncoderException;
import io.mobula.xgboost.Predictor;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Serves a folder that {@link Predictor#load} reads. */
public final class XGBoostFormat implements ModelFormat {
    private static final String OUTPUT = "prediction";

    @Override
    public boolean isIn(Path folder) {
        return Files.exists(folder.resolve(Predictor.FILE)) || Files.exists(folder.resolve("model.json"));
    }

    @Override
    public OpenModel<?> open(Path folder) throws IOException {
        return new Open(Predictor.load(folder));
    }

    private record Open(Predictor predictor) implements OpenModel<Map<String, ?>> {
        /** Inputs are not declared, because a column may have any datatype that its encoder takes. */
        @Override
        public ModelSignature signature() {
            return ModelSignature.none().output(OUTPUT, Datatype.FP32, -1, -1);
        }

        @Override
        public Map<String, ?> read(Map<String, ?> row) {
            try {
                var _ = predictor.encoder().encode(row);
                return row;
            } catch (EncoderException wrong) {
                throw new BadRequest(String.valueOf(wrong.getMessage()));
            }
        }

        @Override
        public List<Map<String, Object>> predict(List<Map<String, ?>> rows) {
            return Stream.of(predictor.predictAll(rows))
                    .map(values -> Map.<String, Object>of(OUTPUT, values.length == 1 ? (Object) values[0] : values))
                    .toList();
        }

        @Override
        public InferResponse infer(InferRequest request) {
            float[][] rows;
            try {
                rows = predictor.predictAll(
                        TensorValues.rows(request, predictor.encoder().columns()));
            } catch (EncoderException wrong) {
                throw new BadRequest(String.valueOf(wrong.getMessage()));
            }
            FloatBuffer all = FloatBuffer.allocate(rows.length * rows[0].length);
            for (float[] row : rows) all.put(row);
            return InferResponse.of(Tensor.fp32(OUTPUT, new long[] {rows.length, rows[0].length}, all.array()));
        }
    }
}
