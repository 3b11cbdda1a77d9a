package io.mobula.onnx;

import io.mobula.onnx.OnnxSession.Port;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.infer.TensorSpec;
import io.mobula.serve.spi.OpenModel;
import io.mobula.serve.spi.TensorValues;
import io.mobula.train.feature.EncoderException;
import io.mobula.train.feature.FeatureEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers rows and inference requests with an ONNX model. Each row runs alone: a model may mix the rows of a run, as dynamic quantization does, and neither its shapes nor samples show that. */
final class OnnxModel implements OpenModel<List<Tensor>> {
    private final OnnxSession session;
    private final Optional<FeatureEncoder> encoder;

    /** Whether the first dimension of all inputs counts rows. JSON then leaves it out. */
    private final boolean hasRows;

    OnnxModel(OnnxSession session, Optional<FeatureEncoder> encoder) {
        this.session = session;
        this.encoder = encoder;
        this.hasRows = !session.inputs.isEmpty()
                && Math.abs(firstSize(session.inputs.getFirst())) == 1
                && session.inputs.stream().allMatch(this::countsRows);
        encoder.ifPresent(this::check);
    }

    /** 0 for a single value. */
    private static long firstSize(Port port) {
        return port.spec().shape().stream().findFirst().orElse(0L);
    }

    private boolean countsRows(Port port) {
        Port first = session.inputs.getFirst();
        return firstSize(port) == firstSize(first) && port.firstDimension().equals(first.firstDimension());
    }

    private void check(FeatureEncoder saved) {
        List<TensorSpec> inputs = session.inputs.stream().map(Port::spec).toList();
        long features = saved.features().size();
        if (!hasRows
                || inputs.size() != 1
                || inputs.getFirst().datatype() != Datatype.FP32
                || !inputs.getFirst().shape().equals(List.of(firstSize(session.inputs.getFirst()), features)))
            throw new IllegalArgumentException("Its encoder gives one input of type FP32 and shape [rows, " + features
                    + "], but the model takes " + inputs + ". Add a version with the encoder of its training");
    }

    @Override
    public ModelSignature signature() {
        List<TensorSpec> inputs = encoder.isPresent()
                ? List.of()
                : session.inputs.stream().map(Port::spec).toList();
        return new ModelSignature(
                "1", inputs, session.outputs.stream().map(Port::spec).toList());
    }

    @Override
    public List<Tensor> read(Map<String, ?> row) {
        if (encoder.isPresent()) return List.of(encode(encoder.get(), List.of(row)));
        var tensors = new ArrayList<Tensor>();
        List<String> names =
                session.inputs.stream().map(port -> port.spec().name()).toList();
        for (Port input : session.inputs) {
            String name = input.spec().name();
            if (!row.containsKey(name))
                throw new BadRequest("Input \"" + name + "\" is missing. The model takes " + names);
            tensors.add(JsonTensors.read(input.spec(), hasRows ? 1 : 0, row.get(name)));
        }
        // It may be an input with a default, which the model would use instead.
        for (String name : row.keySet())
            if (!names.contains(name))
                throw new BadRequest("Input \"" + name + "\" is unknown. The model takes " + names);
        return tensors;
    }

    private Tensor encode(FeatureEncoder saved, List<?> rows) {
        try {
            long[] shape = {rows.size(), saved.features().size()};
            return Tensor.fp32(session.inputs.getFirst().spec().name(), shape, saved.encodeAll(rows));
        } catch (EncoderException wrong) {
            throw new BadRequest(String.valueOf(wrong.getMessage()));
        }
    }

    @Override
    public List<Map<String, Object>> predict(List<List<Tensor>> rows) {
        return rows.stream().map(this::run).toList();
    }

    private Map<String, Object> run(List<Tensor> row) {
        var answer = new LinkedHashMap<String, Object>();
        OnnxSession.Outputs outputs = session.run(row);
        for (Tensor output : outputs.tensors()) {
            boolean isByRow = hasRows
                    && session.outputs.stream()
                            .anyMatch(port -> port.spec().name().equals(output.name()) && countsRows(port));
            Object values = JsonTensors.write(output);
            answer.put(output.name(), isByRow ? onlyRow(output.name(), (List<?>) values) : values);
        }
        outputs.maps().forEach((name, maps) -> answer.put(name, hasRows ? onlyRow(name, maps) : maps));
        return answer;
    }

    private static Object onlyRow(String output, List<?> values) {
        if (values.size() != 1)
            throw new IllegalStateException(
                    "Output \"%s\" has %d rows for one row of input. Give its first dimension a name of its own in the model"
                            .formatted(output, values.size()));
        return values.getFirst();
    }

    @Override
    public InferResponse infer(InferRequest request) {
        List<Tensor> inputs = encoder.map(saved -> List.of(encode(saved, TensorValues.rows(request, saved.columns()))))
                .orElseGet(() -> session.inputs.stream()
                        .map(port -> request.input(port.spec().name()))
                        .toList());
        return new InferResponse(Map.of(), session.run(inputs).tensors());
    }

    @Override
    public void close() {
        session.close();
    }
}
