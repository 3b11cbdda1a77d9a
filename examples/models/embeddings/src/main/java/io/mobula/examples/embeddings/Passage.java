package io.mobula.examples.embeddings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A part of a document that is short enough for the model. */
record Passage(String file, String text) {
    /** A paragraph, an item of a list or a row of a table begins a new passage. */
    private static final String BOUNDARY = "\\R\\s*\\R|\\R(?=[-*|] )";

    private static final int SHORTEST_CHARS = 60;

    /** The model reads 256 tokens, which are about this many characters. */
    private static final int LONGEST_CHARS = 1_000;

    /** Reads all Markdown and text files in a folder and its subfolders. */
    static List<Passage> readAll(Path folder) throws IOException {
        var passages = new ArrayList<Passage>();
        try (Stream<Path> paths = Files.walk(folder.resolve("."))) { // with the dot, the folder may be a link
            for (Path file : paths.filter(Passage::isDocument).sorted().toList())
                for (String part : new String(Files.readAllBytes(file), UTF_8).split(BOUNDARY, -1))
                    for (int at = 0; at + SHORTEST_CHARS <= part.length(); at += LONGEST_CHARS) {
                        String text = part.substring(at, Math.min(part.length(), at + LONGEST_CHARS));
                        passages.add(new Passage(file.normalize().toString(), text.strip()));
                    }
        }
        return passages;
    }

    private static boolean isDocument(Path path) {
        return Files.isRegularFile(path) && path.getFileName().toString().matches(".*\\.(md|txt)");
    }
}
