package io.mobula.examples.embeddings;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import io.mobula.examples.embeddings.Embedder.Embedding;
import io.mobula.examples.embeddings.Embedder.Text;
import io.mobula.serve.Handle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;

/** Finds the passages whose meaning is nearest to a question. It calls the deployment of the {@link Embedder}. */
record Search(Handle<Embedder> embedder, List<Entry> index) {
    private static final int HITS = 3;
    private static final int BATCH = 32;

    record Entry(Passage passage, Embedding embedding) {}

    record Hit(float similarity, String file, String text) {}

    record Hits(List<Hit> hits) {}

    /** Embeds all passages. A batch is padded to its longest text, so texts of similar length go together. */
    static List<Entry> index(Handle<Embedder> embedder, List<Passage> passages) {
        var index = new ArrayList<Entry>();
        for (List<Passage> batch : passages.stream()
                .sorted(comparingInt(passage -> passage.text().length()))
                .gather(Gatherers.windowFixed(BATCH))
                .toList()) {
            List<Text> texts =
                    batch.stream().map(passage -> new Text(passage.text())).toList();
            List<Embedding> embeddings =
                    embedder.call(model -> model.embed(texts)).get();
            for (int i = 0; i < batch.size(); i++) index.add(new Entry(batch.get(i), embeddings.get(i)));
            if (index.size() % (10 * BATCH) == 0)
                System.err.println("  embedded " + index.size() + " of " + passages.size() + " passages");
        }
        return index;
    }

    Hits find(Text question) {
        float[] wanted = embedder.callBatched(Embedder::embed, question).get().vector();
        return new Hits(index.stream()
                .map(entry -> new Hit(
                        Embedder.dot(wanted, entry.embedding.vector()), entry.passage.file(), entry.passage.text()))
                .sorted(comparingDouble(Hit::similarity).reversed())
                .limit(HITS)
                .toList());
    }
}
