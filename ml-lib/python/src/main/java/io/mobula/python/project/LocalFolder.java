package io.mobula.python.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A folder that the node has, with the node's own interpreter. */
public record LocalFolder(String path) implements ProjectSource {
    @Override
    public Launch prepare() {
        return new Launch(Path.of("python3"), Path.of(path), List.of(), Map.of());
    }
}
