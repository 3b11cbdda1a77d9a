package io.mobula.examples.embeddings;

import io.mobula.examples.hub.Hub;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** The command line. Without a folder for the model, its files come from the model hub. */
record Options(Path documents, Optional<Path> modelFolder, int port) {
    static final String USAGE = "Usage: mobula example embeddings [--documents FOLDER] [--model FOLDER] [--port N]";

    private static final String REPOSITORY = "Xenova/all-MiniLM-L6-v2";

    Options {
        if (!Files.isDirectory(documents))
            throw new IllegalArgumentException(
                    "There is no folder " + documents + ". Name one with .md or .txt files after --documents.");
    }

    static Options parse(String... arguments) {
        var given = new HashMap<String, String>();
        for (int i = 0; i < arguments.length; i += 2) {
            if (!List.of("--documents", "--model", "--port").contains(arguments[i]) || i + 1 == arguments.length)
                throw new IllegalArgumentException(USAGE);
            given.put(arguments[i], arguments[i + 1]);
        }
        String port = given.getOrDefault("--port", "8000");
        if (!port.matches("\\d{1,5}")) throw new IllegalArgumentException("--port needs a number, not " + port + ".");
        return new Options(
                Path.of(given.getOrDefault("--documents", "docs")),
                Optional.ofNullable(given.get("--model")).map(Path::of),
                Integer.parseInt(port));
    }

    /** @param name the file's path in the model's repository or folder */
    Path modelFile(String name) {
        if (modelFolder.isEmpty()) return Hub.file(REPOSITORY, name);
        Path file = modelFolder.get().resolve(name);
        if (Files.isRegularFile(file)) return file;
        throw new IllegalArgumentException(
                "There is no file " + file + ". The folder needs onnx/model.onnx and tokenizer.json.");
    }
}
