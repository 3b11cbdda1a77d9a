package io.mobula.serve;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.spi.ModelFormat;
import io.mobula.serve.spi.OpenModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.IntStream;

/**
 * Serves a version of a model without code of your own. {@link Serve#model} deploys it. It answers {@code POST /NAME} in
 * batches, with one row in each request, and the Open Inference Protocol.
 *
 * <p>The format's module must be on the class path: {@code mobula-xgboost} or {@code mobula-onnx}.
 *
 * <p>Failure: {@link BadRequest} for a row that does not fit the model. Thread safety: any thread, so its default for {@link Deployment#maxOngoing} is 16.
 */
public final class ModelServer implements AutoCloseable {
    static final int DEFAULT_MAX_ONGOING = 16;

    private final OpenModel<?> model;

    /** Opens the model of the replica whose factory is running. */
    public ModelServer() throws IOException {
        this(ReplicaContext.current().file(DeployedModel.FOLDER));
    }

    ModelServer(Path folder) throws IOException {
        var formats = new LinkedHashMap<Class<?>, ModelFormat>();
        for (ClassLoader loader :
                Arrays.asList(Thread.currentThread().getContextClassLoader(), ModelServer.class.getClassLoader()))
            for (ModelFormat format : ServiceLoader.load(ModelFormat.class, loader))
                if (format.isIn(folder)) formats.putIfAbsent(format.getClass(), format);
        if (formats.size() > 1) throw new IOException("It has models of several formats. Add a version with only one");
        if (formats.isEmpty())
            throw new IOException("No module on the class path knows its files. For model.ubj or model.json, start with"
                    + " `mobula --with xgboost` or add io.mobula:mobula-xgboost; for a file that ends in .onnx,"
                    + " `--with onnx` or io.mobula:mobula-onnx");
        model = formats.firstEntry().getValue().open(folder);
    }

    /** Returns the answer for one row, as the route does. */
    public Map<String, Object> predict(Map<String, ?> row) {
        return predict(model, row);
    }

    private static <R> Map<String, Object> predict(OpenModel<R> model, Map<String, ?> row) {
        return model.predict(List.of(model.read(row))).getFirst();
    }

    public InferResponse infer(InferRequest request) {
        return model.infer(request);
    }

    ModelSignature signature() {
        return model.signature();
    }

    /** The route. A wrong row gets its failure as its result, so that the others need not run again. */
    List<Object> answer(List<?> rows) {
        return answer(model, rows);
    }

    @SuppressWarnings("unchecked") // the keys of JSON objects are strings
    private static <R> List<Object> answer(OpenModel<R> model, List<?> rows) {
        var good = new ArrayList<R>();
        var refused = new HashMap<Integer, Object>();
        for (int i = 0; i < rows.size(); i++) {
            try {
                good.add(model.read((Map<String, ?>) rows.get(i)));
            } catch (BadRequest wrong) {
                refused.put(i, new Batches.Failure(wrong));
            }
        }
        Iterator<?> results = good.isEmpty()
                ? Collections.emptyIterator()
                : model.predict(good).iterator();
        return IntStream.range(0, rows.size())
                .mapToObj(i -> refused.containsKey(i) ? refused.get(i) : results.next())
                .toList();
    }

    @Override
    public void close() {
        model.close();
    }
}
