package io.mobula.examples.embeddings;

import io.mobula.api.Mobula;
import io.mobula.examples.embeddings.Embedder.Text;
import io.mobula.serve.Handle;
import io.mobula.serve.ReplicaContext;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Serves text embeddings under {@code /embed} and a search over documents under {@code /search}, until Ctrl-C. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        try {
            run(Options.parse(arguments));
        } catch (IllegalArgumentException | UncheckedIOException | ServeException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static void run(Options options) throws IOException {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(options.port())) {
            deploy(serve, options);
            serve.await();
        }
    }

    static void deploy(Serve serve, Options options) throws IOException {
        Handle<Embedder> embedder = serve.deployment("embed", Embedder.class)
                .file(options.modelFile("onnx/model.onnx")) // each replica's node gets a copy
                .file(options.modelFile("tokenizer.json"))
                .postBatched("/embed", Text.class, Embedder::embed) // requests that arrive together share one run
                .deploy(() -> {
                    ReplicaContext replica = ReplicaContext.current();
                    return new Embedder(replica.file("model.onnx"), replica.file("tokenizer.json"));
                });
        showRequest(serve, "/embed", "Mantas are large rays.");

        List<Passage> passages = Passage.readAll(options.documents());
        System.out.println(
                "Found " + passages.size() + " passages in the .md and .txt files of " + options.documents());
        if (passages.isEmpty()) return;
        List<Search.Entry> index = Search.index(embedder, passages);
        serve.deployment("search", Search.class)
                .maxOngoing(16) // a search changes nothing, and mostly waits for the embedder
                .post("/search", Text.class, Search::find)
                .deploy(() -> new Search(embedder, index));
        showRequest(serve, "/search", "my program runs out of memory");
    }

    private static void showRequest(Serve serve, String path, String text) {
        System.out.printf(
                "Serving until Ctrl-C. Try: curl %s -H 'Content-Type: application/json' -d '{\"text\": \"%s\"}'%n",
                serve.uri().resolve(path), text);
    }
}
