package io.mobula.serve.infer;

import io.mobula.serve.infer.InferDecoder.Decoded;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/**
 * Encodes an inference response as JSON, followed by the bytes of the binary tensors.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class InferEncoder {
    /**
     * The body of a response.
     *
     * @param headerBytes the length of the JSON
     * @param binary whether tensors follow the JSON
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
    public record Encoded(byte[] body, int headerBytes, boolean binary) {}

    private record Output(Tensor tensor, boolean binary) {}

    private InferEncoder() {}

    /** Encodes a response with the outputs and formats that the client requested. Throws {@link BadRequest} if the model has not returned a requested output. */
    public static Encoded encode(String model, String version, Decoded asked, InferResponse response) {
        List<Output> outputs = outputs(asked, response);
        var header = new ByteArrayOutputStream(256);
        try (JsonGenerator json = InferDecoder.JSON.createGenerator(ObjectWriteContext.empty(), header)) {
            json.writeStartObject();
            json.writeStringProperty("model_name", model);
            json.writeStringProperty("model_version", version);
            if (!asked.request().id().isEmpty())
                json.writeStringProperty("id", asked.request().id());
            if (!response.parameters().isEmpty()) {
                json.writeName("parameters");
                writeParameters(json, response.parameters());
            }
            json.writeArrayPropertyStart("outputs");
            for (Output output : outputs) write(json, output);
            json.writeEndArray();
            json.writeEndObject();
        }
        return whole(header, outputs);
    }

    private static List<Output> outputs(Decoded asked, InferResponse response) {
        var outputs = new ArrayList<Output>();
        for (Tensor tensor : asked.outputs(response)) {
            boolean binary = asked.wanted().isEmpty()
                    ? asked.binaryByDefault()
                    : asked.wanted().get(outputs.size()).binary();
            outputs.add(new Output(tensor, binary));
        }
        return outputs;
    }

    private static void write(JsonGenerator json, Output output) {
        Tensor tensor = output.tensor();
        json.writeStartObject();
        json.writeStringProperty("name", tensor.name());
        json.writeStringProperty("datatype", tensor.datatype().name());
        json.writeName("shape");
        json.writeArray(tensor.shape(), 0, tensor.shape().length);
        if (output.binary()) {
            json.writeName("parameters");
            writeParameters(json, Map.of("binary_data_size", tensor.sizeBytes()));
        } else {
            json.writeArrayPropertyStart("data");
            for (ByteBuffer in = tensor.buffer(); in.hasRemaining(); ) Elements.write(tensor, in, json);
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private static void writeParameters(JsonGenerator json, Map<String, Object> parameters) {
        json.writeStartObject();
        parameters.forEach((name, value) -> {
            json.writeName(name);
            switch (value) {
                case Boolean truth -> json.writeBoolean(truth);
                case Double _, Float _ -> {
                    if (!Double.isFinite(((Number) value).doubleValue()))
                        throw new IllegalArgumentException("Parameter \"" + name + "\" of the response is " + value
                                + ", which JSON cannot represent");
                    json.writeNumber(value.toString());
                }
                case Number number -> json.writeNumber(new BigDecimal(number.toString()));
                default -> json.writeString(value.toString());
            }
        });
        json.writeEndObject();
    }

    private static Encoded whole(ByteArrayOutputStream header, List<Output> outputs) {
        int headerBytes = header.size();
        long size = headerBytes;
        boolean binary = false;
        for (Output output : outputs) {
            if (!output.binary()) continue;
            size += output.tensor().sizeBytes();
            binary = true;
        }
        if (!binary) return new Encoded(header.toByteArray(), headerBytes, false);
        ByteBuffer body = ByteBuffer.allocate(Math.toIntExact(size)).put(header.toByteArray());
        for (Output output : outputs)
            if (output.binary()) body.put(output.tensor().buffer());
        return new Encoded(body.array(), headerBytes, true);
    }
}
