package io.mobula.serve;

import io.mobula.serve.endpoint.Inferences;
import io.mobula.serve.http.Answer;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferDecoder;
import io.mobula.serve.infer.InferEncoder;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.replica.Failures;
import java.util.List;

/** The model of the Open Inference Protocol as a replica runs it. */
record InferenceRoute(String model, ModelSignature signature, JsonRoute.Applied applied, boolean batched) {
    /** @param headerBytes the length of the JSON at the start of the body; binary tensors may follow it */
    Answer one(int headerBytes, byte[] body) {
        InferDecoder.Decoded asked;
        try {
            asked = InferDecoder.decode(body, headerBytes, signature);
        } catch (BadRequest refused) {
            return Answer.error(400, String.valueOf(refused.getMessage()));
        }
        return Failures.answered(model, () -> answer(asked, infer(asked.request())));
    }

    InferResponse infer(InferRequest request) throws Exception {
        if (applied.on(request) instanceof InferResponse response) return response;
        throw new IllegalStateException("Model " + model + " returned null or something other than an InferResponse");
    }

    Answer answer(InferDecoder.Decoded asked, InferResponse response) {
        InferEncoder.Encoded encoded = InferEncoder.encode(model, signature.version(), asked, response);
        if (!encoded.binary()) return Answer.json(200, encoded.body());
        return new Answer(200, "application/octet-stream", List.of(), encoded.body())
                .with(Inferences.HEADER_LENGTH, Integer.toString(encoded.headerBytes()));
    }
}
