package io.mobula.serve;

import io.mobula.serve.Adder.Point;
import io.mobula.serve.Adder.Sum;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Holds the calls of replicas until the test opens it. Its state is in a folder, so it works across processes. */
record FileGate(String folder) implements Serializable {
    private static final String OPEN = "open";
    private static final long LOOK_EVERY_MILLIS = 5;

    /** A route that waits at the gate. */
    Sum add(Adder adder, Point point) throws IOException, InterruptedException {
        Files.createTempFile(Path.of(folder), "call", "");
        while (Files.notExists(Path.of(folder, OPEN))) Thread.sleep(LOOK_EVERY_MILLIS);
        return adder.add(point);
    }

    /** The number of calls that have reached the gate. */
    long entered() throws IOException {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.filter(file -> !file.endsWith(OPEN)).count();
        }
    }

    void open() throws IOException {
        Files.writeString(Path.of(folder, OPEN), "");
    }
}
