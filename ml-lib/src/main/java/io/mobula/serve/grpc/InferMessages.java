package io.mobula.serve.grpc;

import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferDecoder;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.infer.TensorSpec;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Reads one {@code ModelInferRequest}, and writes its response. The request is converted to the binary form of HTTP, so that both protocols check it in the same way. */
public final class InferMessages {
    /** The largest number of inputs, outputs, parameters and dimensions together. Each takes far more heap than bytes in the message. */
    private static final int MOST_PARTS = 10_000;

    /** A typed element of one byte may need eight, in a buffer that grows and is copied. */
    private static final int TYPED_GROWTH = 16;

    private record Input(String name, Datatype datatype, List<Long> shape, Optional<ByteBuffer> contents) {}

    private final List<Input> inputs = new ArrayList<>();
    private final List<ByteBuffer> raw = new ArrayList<>();
    private final List<String> wanted = new ArrayList<>();
    private final Map<String, Object> parameters = new LinkedHashMap<>();
    private String id = "";
    private int parts;

    /** Throws {@link BadRequest} if the message is malformed. */
    public InferMessages(byte[] request) {
        for (var field = new FieldReader(ByteBuffer.wrap(request)); field.next(); ) {
            count();
            switch (field.number()) {
                case 3 -> id = field.text();
                case 4 -> readParameter(field.message());
                case 5 -> inputs.add(input(field.message()));
                case 6 -> readOutput(field.message());
                case 7 -> raw.add(field.bytes());
                default -> {}
            }
        }
    }

    private void count() {
        if (++parts > MOST_PARTS)
            throw new BadRequest(
                    "The request has more than " + MOST_PARTS + " inputs, outputs, parameters and dimensions");
    }

    private void readParameter(FieldReader entry) {
        String key = "";
        Optional<Object> value = Optional.empty();
        while (entry.next()) {
            if (entry.number() == 1) key = entry.text();
            if (entry.number() == 2) value = parameter(entry.message());
        }
        if (value.isPresent()) parameters.put(key, value.get());
    }

    private static Optional<Object> parameter(FieldReader choice) {
        if (!choice.next()) return Optional.empty();
        return switch (choice.number()) {
            case 1 -> Optional.of(choice.integer() != 0);
            case 2 -> Optional.of(choice.integer());
            case 3 -> Optional.of(choice.text());
            case 4 -> Optional.of(choice.real());
            case 5 -> Optional.of(new BigInteger(Long.toUnsignedString(choice.integer())));
            default -> Optional.empty();
        };
    }

    private Input input(FieldReader field) {
        String name = "";
        String datatype = "";
        var shape = new ArrayList<Long>();
        Optional<ByteBuffer> contents = Optional.empty();
        while (field.next()) {
            switch (field.number()) {
                case 1 -> name = field.text();
                case 2 -> datatype = field.text();
                case 3 -> {
                    for (ByteBuffer sizes = field.values(FieldReader.VARINT); sizes.hasRemaining(); count())
                        shape.add(FieldReader.varint(sizes));
                }
                case 5 -> contents = Optional.of(field.bytes()).filter(ByteBuffer::hasRemaining);
                default -> {}
            }
        }
        return new Input(name, Datatype.of(datatype), shape, contents);
    }

    private void readOutput(FieldReader field) {
        while (field.next()) if (field.number() == 1) wanted.add(field.text());
    }

    /** Estimates the heap that {@link #request} needs. */
    public long decodedBytes() {
        return raw.stream().mapToLong(ByteBuffer::remaining).sum()
                + TYPED_GROWTH
                        * inputs.stream()
                                .flatMap(input -> input.contents.stream())
                                .mapToLong(ByteBuffer::remaining)
                                .sum();
    }

    /** Throws {@link BadRequest} if the inputs contradict their shapes or the signature. */
    public InferRequest request(ModelSignature signature) {
        List<ByteBuffer> elements = elements();
        var described = new ArrayList<Map<String, Object>>();
        for (int i = 0; i < inputs.size(); i++) {
            Input input = inputs.get(i);
            described.add(Map.of(
                    "name",
                    input.name,
                    "datatype",
                    input.datatype.name(),
                    "shape",
                    input.shape,
                    "parameters",
                    Map.of("binary_data_size", elements.get(i).remaining())));
        }
        byte[] header =
                JsonMapper.shared().writeValueAsBytes(Map.of("id", id, "parameters", parameters, "inputs", described));
        ByteBuffer body = ByteBuffer.allocate(
                        elements.stream().mapToInt(ByteBuffer::remaining).reduce(header.length, Math::addExact))
                .put(header);
        for (ByteBuffer part : elements) body.put(part.duplicate());
        return InferDecoder.decode(body.array(), header.length, signature).request();
    }

    private List<ByteBuffer> elements() {
        if (raw.isEmpty())
            return inputs.stream()
                    .map(input -> TypedContents.read(
                            input.name, input.datatype, input.contents.orElse(ByteBuffer.allocate(0))))
                    .toList();
        if (raw.size() == inputs.size() && inputs.stream().allMatch(input -> input.contents.isEmpty())) return raw;
        throw new BadRequest("The request has " + inputs.size() + " inputs and " + raw.size()
                + " raw_input_contents. Send either one of these for each input, or contents in each input");
    }

    /** Writes the response, with raw contents. Throws {@link BadRequest} if the model has not returned a requested output. */
    public byte[] response(String model, String version, InferResponse response) {
        var message = new FieldWriter().text(1, model).text(2, version).text(3, id);
        response.parameters()
                .forEach((key, value) ->
                        message.message(4, new FieldWriter().text(1, key).message(2, written(value))));
        List<Tensor> outputs = wanted.isEmpty()
                ? response.outputs()
                : wanted.stream().map(name -> output(response, name)).toList();
        for (Tensor output : outputs)
            message.message(5, ModelMessages.tensor(TensorSpec.of(output.name(), output.datatype(), output.shape())));
        for (Tensor output : outputs) message.bytes(6, output.buffer());
        return message.toBytes();
    }

    private static Tensor output(InferResponse response, String name) {
        return response.outputs().stream()
                .filter(tensor -> tensor.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new BadRequest("Output \"" + name + "\" is unknown: the model returned "
                        + response.outputs().stream().map(Tensor::name).toList()));
    }

    private static FieldWriter written(Object parameter) {
        return switch (parameter) {
            case Boolean truth -> new FieldWriter().integer(1, truth ? 1 : 0);
            case Integer number -> new FieldWriter().integer(2, number);
            case Long number -> new FieldWriter().integer(2, number);
            case Number number -> new FieldWriter().real(4, number.doubleValue());
            default -> new FieldWriter().text(3, parameter.toString());
        };
    }
}
