package io.mobula.serve.infer;

import io.mobula.json.JsonErrors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Decodes an inference request. It consists of JSON, followed by the bytes of the binary tensors in the order in which the JSON names them. Each instance decodes one request.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class InferDecoder {
    /** Removes Jackson's limit on the length of strings: the size of the body limits them already. */
    static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /**
     * An output that the client requests by name.
     *
     * @param classes the number of best classes that the client wants in place of the scores; 0 for the scores
     */
    record Wanted(String name, boolean binary, long classes) {}

    private record NamedOutput(String name, Parameters parameters) {}

    /**
     * A request, with the format that the client wants for the response.
     *
     * @param wanted the requested outputs; empty if the client wants all outputs
     * @param binaryByDefault whether outputs are binary if the request does not say so for each one
     */
    public record Decoded(InferRequest request, List<Wanted> wanted, boolean binaryByDefault) {
        /** Selects the outputs that the client has requested. Throws {@link BadRequest} if the model has not returned one. */
        public List<Tensor> outputs(InferResponse response) {
            if (wanted.isEmpty()) return response.outputs();
            var outputs = new ArrayList<Tensor>();
            for (Wanted one : wanted) {
                Tensor tensor = response.outputs().stream()
                        .filter(output -> output.name().equals(one.name))
                        .findFirst()
                        .orElseThrow(() -> new BadRequest("Output \"" + one.name + "\" is unknown: the model returned "
                                + response.outputs().stream().map(Tensor::name).toList()));
                outputs.add(one.classes == 0 ? tensor : Classification.best(tensor, one.classes));
            }
            return outputs;
        }
    }

    private final byte[] body;
    private final int headerBytes;
    /** The position of the next binary tensor in the body. */
    private int binaryAt;

    private String id = "";
    private final Parameters parameters = new Parameters();
    private final List<Tensor> inputs = new ArrayList<>();
    private final List<NamedOutput> outputs = new ArrayList<>();

    private InferDecoder(byte[] body, int headerBytes) {
        this.body = body;
        this.headerBytes = headerBytes;
        this.binaryAt = headerBytes;
    }

    /**
     * Decodes a request.
     *
     * @param headerBytes the length of the JSON; if there are no binary tensors, the length of the body
     */
    public static Decoded decode(byte[] body, int headerBytes, ModelSignature signature) {
        if (headerBytes < 0 || headerBytes > body.length) {
            throw new BadRequest("Inference-Header-Content-Length is " + headerBytes + ", but the body has "
                    + body.length + " bytes");
        }
        Decoded decoded = new InferDecoder(body, headerBytes).decode(signature.version());
        signature.check(decoded.request());
        return decoded;
    }

    private Decoded decode(String version) {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), body, 0, headerBytes)) {
            JsonToken first = json.nextToken();
            if (first == null && headerBytes == body.length)
                throw new BadRequest("The body is empty: send an inference request as JSON");
            if (first != JsonToken.START_OBJECT) throw new BadRequest("The request is not a JSON object");
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = json.currentName();
                json.nextToken();
                switch (field) {
                    case "id" -> id = text(json, field);
                    case "parameters" -> parameters.read(json);
                    case "inputs" -> each(json, "inputs", () -> inputs.add(input(json)));
                    case "outputs" -> each(json, "outputs", () -> outputs.add(output(json)));
                    case "model_name" -> json.skipChildren(); // KServe's client repeats the name from the path
                    case "model_version" -> {
                        if (!List.of("", version).contains(text(json, field)))
                            throw new BadRequest(
                                    "\"model_version\" belongs into the path: /v2/models/NAME/versions/VERSION/infer");
                    }
                    default -> throw unknown(field, "A request has id, parameters, inputs and outputs");
                }
            }
            if (json.nextToken() != null) throw new BadRequest("The body has more JSON after the request");
        } catch (JacksonException malformed) {
            throw new BadRequest(JsonErrors.ofMalformed(malformed));
        }
        if (binaryAt != body.length) {
            throw new BadRequest("The body has " + (body.length - binaryAt)
                    + " bytes after the last binary input. Check the parameter binary_data_size of the inputs");
        }
        return finish();
    }

    private Decoded finish() {
        var names = new HashSet<String>();
        for (Tensor input : inputs) {
            if (!names.add(input.name())) throw new BadRequest("Input \"" + input.name() + "\" is given twice");
        }
        boolean binary = parameters.takeBoolean("binary_data_output", false);
        var _ = parameters.takeCount(RequestTimeout.NAME); // the listener keeps it
        parameters.refuseScheduling();
        List<Wanted> wanted =
                outputs.stream().map(output -> wanted(output, binary)).toList();
        return new Decoded(new InferRequest(id, parameters.rest(), inputs), wanted, binary);
    }

    private static Wanted wanted(NamedOutput output, boolean binaryByDefault) {
        Parameters own = output.parameters;
        own.refuseSharedMemory();
        var wanted = new Wanted(
                output.name,
                own.takeBoolean("binary_data", binaryByDefault),
                own.takeCount("classification").orElse(0));
        if (own.rest().isEmpty()) return wanted;
        throw new BadRequest(
                "Output \"" + output.name + "\" has the unknown parameters "
                        + own.rest().keySet()
                        + ". An output takes binary_data and classification; the model gets those of the request and its inputs");
    }

    private static BadRequest unknown(String field, String known) {
        return new BadRequest("Field \"" + field + "\" is unknown. " + known);
    }

    private static String text(JsonParser json, String field) {
        if (json.currentToken().isStructStart()) throw new BadRequest("\"" + field + "\" is not a string");
        return json.getValueAsString("");
    }

    private static void each(JsonParser json, String field, Runnable element) {
        if (json.currentToken() == JsonToken.VALUE_NULL) return; // counts as missing
        if (json.currentToken() != JsonToken.START_ARRAY) throw new BadRequest("\"" + field + "\" is not an array");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() != JsonToken.START_OBJECT)
                throw new BadRequest("\"" + field + "\" contains something that is not an object");
            element.run();
        }
    }

    private Tensor input(JsonParser json) {
        String name = "";
        @Nullable Datatype datatype = null;
        long @Nullable [] shape = null;
        var own = new Parameters();
        @Nullable JsonData data = null;
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "name" -> name = text(json, field);
                case "datatype" -> datatype = Datatype.of(json.getValueAsString(""));
                case "shape" -> shape = json.currentToken() == JsonToken.VALUE_NULL ? null : shape(json);
                case "parameters" -> own.read(json);
                case "data" -> {
                    if (json.currentToken() != JsonToken.VALUE_NULL)
                        data = JsonData.read(name, datatype, json, expectedBytes(name, datatype, shape));
                }
                default -> throw unknown(field, "An input has name, datatype, shape, parameters and data");
            }
        }
        if (name.isEmpty()) throw new BadRequest("An input has no name");
        if (datatype == null) throw new BadRequest("Input \"" + name + "\" has no datatype");
        if (shape == null) throw new BadRequest("Input \"" + name + "\" has no shape");
        own.refuseSharedMemory();
        OptionalLong size = own.takeCount("binary_data_size");
        if (data != null && size.isEmpty())
            return data.tensor(name, datatype, shape).with(own.rest());
        if (data == null && size.isPresent())
            return binary(name, datatype, shape, size.getAsLong()).with(own.rest());
        throw new BadRequest(
                "Input \"" + name + "\" must have either data or the parameter binary_data_size, which is a number");
    }

    /** Estimates the size of a tensor, so that its buffer need not grow. The length of the JSON limits the estimate, because the client may send a wrong shape: each element takes at least two bytes of JSON. */
    private int expectedBytes(String name, @Nullable Datatype datatype, long @Nullable [] shape) {
        if (datatype == null || datatype == Datatype.BYTES || shape == null) return 0;
        long most = headerBytes / 2L + 1;
        return (int)
                Math.min(Integer.MAX_VALUE / 2, Math.min(Tensor.elements(name, shape), most) * datatype.elementBytes());
    }

    private Tensor binary(String name, Datatype datatype, long[] shape, long size) {
        if (size < 0 || size > body.length - binaryAt) {
            throw new BadRequest("Input \"" + name + "\" claims " + size + " bytes of binary data, but only "
                    + (body.length - binaryAt) + " are left in the body");
        }
        Tensor tensor = Tensor.over(name, datatype, shape, body, binaryAt, (int) size);
        binaryAt += (int) size;
        return tensor;
    }

    private static NamedOutput output(JsonParser json) {
        String name = "";
        var own = new Parameters();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "name" -> name = text(json, field);
                case "parameters" -> own.read(json);
                default -> throw unknown(field, "An output has name and parameters");
            }
        }
        if (name.isEmpty()) throw new BadRequest("An output has no name");
        return new NamedOutput(name, own);
    }

    private static long[] shape(JsonParser json) {
        if (json.currentToken() != JsonToken.START_ARRAY) throw new BadRequest("A shape must be an array");
        var shape = new ArrayList<Long>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() != JsonToken.VALUE_NUMBER_INT)
                throw new BadRequest("A shape contains " + json.getString() + ": only whole numbers are allowed");
            shape.add(json.getLongValue());
        }
        return shape.stream().mapToLong(Long::longValue).toArray();
    }
}
