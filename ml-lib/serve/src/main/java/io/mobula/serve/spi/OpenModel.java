package io.mobula.serve.spi;

import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import java.util.List;
import java.util.Map;

/**
 * A model in memory.
 *
 * <p>Failure: {@link io.mobula.serve.infer.BadRequest} for an input that does not fit the model. Thread safety: many threads call it at once.
 *
 * @param <R> a row that is checked and converted
 */
public interface OpenModel<R> extends AutoCloseable {
    ModelSignature signature();

    /** Checks and converts the JSON object of one request. */
    R read(Map<String, ?> row);

    /** Returns the JSON object of the answer for each row. */
    List<Map<String, Object>> predict(List<R> rows);

    InferResponse infer(InferRequest request);

    @Override
    default void close() {}
}
