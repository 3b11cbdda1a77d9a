package io.mobula.examples.embeddings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.mobula.examples.embeddings.Embedder.Text;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmbedderTest {
    @Test
    void aVectorDoesNotDependOnTheOtherTextsOfItsBatch() throws Exception {
        Options options = Options.parse("--documents", ".");
        try (var embedder = new Embedder(options.modelFile("onnx/model.onnx"), options.modelFile("tokenizer.json"))) {
            Text text = new Text("Rays are fish.");
            float[] alone = embedder.embed(List.of(text)).getFirst().vector();
            float[] padded = embedder.embed(List.of(new Text("A longer text. ".repeat(20)), text))
                    .getLast()
                    .vector();
            assertArrayEquals(alone, padded, 1e-5f);
        }
    }
}
