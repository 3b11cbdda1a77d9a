package io.mobula.examples.embeddings;

import ai.djl.huggingface.tokenizers.Encoding;
import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Turns texts into vectors with a BERT model. Texts with similar meanings get similar vectors. It uses no class of Mobula. */
final class Embedder implements AutoCloseable {
    record Text(String text) {
        Text {
            Objects.requireNonNull(text); // a request without the field gets status 400
        }
    }

    /** @param vector has the length 1, so the dot product of two vectors is their cosine similarity */
    @SuppressWarnings("ArrayRecordComponent") // embeddings are never compared with equals
    record Embedding(float[] vector) {}

    static {
        // Otherwise DJL asks the cloud's metadata service where it runs, and reports that.
        System.setProperty("OPT_OUT_TRACKING", "true");
        System.setProperty("ai.djl.offline", "true");
    }

    private final OrtEnvironment onnx = OrtEnvironment.getEnvironment();
    private final HuggingFaceTokenizer tokenizer;
    private final OrtSession model;

    Embedder(Path modelFile, Path tokenizerFile) throws IOException, OrtException {
        onnx.setTelemetry(false);
        tokenizer = HuggingFaceTokenizer.newInstance(
                tokenizerFile, Map.of("padding", "true", "truncation", "true", "maxLength", "256"));
        try (var options = new OrtSession.SessionOptions()) {
            options.addConfigEntry("session.intra_op.allow_spinning", "0"); // idle threads leave their CPUs to others
            model = onnx.createSession(modelFile.toString(), options);
        }
    }

    /** Runs the model once for all texts. Several threads may call it at the same time. */
    List<Embedding> embed(List<Text> texts) throws OrtException {
        Encoding[] tokens = tokenizer.batchEncode(texts.stream().map(Text::text).toList());
        try (OnnxTensor ids = tensor(tokens, Encoding::getIds);
                OnnxTensor mask = tensor(tokens, Encoding::getAttentionMask);
                OnnxTensor types = tensor(tokens, Encoding::getTypeIds);
                var result = model.run(Map.of("input_ids", ids, "attention_mask", mask, "token_type_ids", types))) {
            FloatBuffer all = ((OnnxTensor) result.get(0)).getFloatBuffer();
            int each = all.remaining() / tokens.length;
            return IntStream.range(0, tokens.length)
                    .mapToObj(i -> mean(all.slice(i * each, each), tokens[i].getAttentionMask()))
                    .toList();
        }
    }

    private OnnxTensor tensor(Encoding[] tokens, Function<Encoding, long[]> row) throws OrtException {
        return OnnxTensor.createTensor(onnx, Arrays.stream(tokens).map(row).toArray(long[][]::new));
    }

    /** Averages the vectors of a text's tokens. The mask is 0 for padding. */
    private static Embedding mean(FloatBuffer vectors, long[] mask) {
        float[] sum = new float[vectors.remaining() / mask.length];
        for (long counts : mask) for (int i = 0; i < sum.length; i++) sum[i] += (float) counts * vectors.get();
        float length = (float) Math.sqrt(dot(sum, sum));
        for (int i = 0; i < sum.length; i++) sum[i] /= length;
        return new Embedding(sum);
    }

    static float dot(float[] one, float[] other) {
        float sum = 0;
        for (int i = 0; i < one.length; i++) sum += one[i] * other[i];
        return sum;
    }

    @Override
    public void close() throws OrtException {
        model.close();
        tokenizer.close();
    }
}
