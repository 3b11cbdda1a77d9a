package io.mobula.python.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.serve.HealthCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The Python object of one key. The objects of all keys of a replica share its worker. */
record KeyObject(ReplicaProcess process, String key, Map<?, ?> bodies, boolean hasHealthCheck)
        implements PythonObject, HealthCheck, AutoCloseable {
    static KeyObject load(ReplicaProcess process, String key) throws InterruptedException {
        List<Object> facts = process.results(message("LOAD", key), _ -> {});
        return new KeyObject(
                process,
                key,
                Objects.requireNonNull(PythonObject.read(Map.class, facts.getFirst())),
                Boolean.TRUE.equals(PythonObject.read(Boolean.class, facts.getLast())));
    }

    private static List<byte[]> message(String style, String key) {
        return List.of(ReplicaProcess.head(style, "", List.of()), key.getBytes(UTF_8));
    }

    @Override
    public List<Object> results(List<byte[]> request, Consumer<Object> elements) throws InterruptedException {
        var pieces = new ArrayList<>(message("KEY", key));
        pieces.addAll(request);
        return process.results(pieces, elements);
    }

    @Override
    public void check() throws InterruptedException {
        if (!hasHealthCheck) return;
        var _ = results(List.of(ReplicaProcess.head("CHECK", "check_health", List.of())), _ -> {});
    }

    /** May run on the thread of the replica's last request, which is interrupted if that was cancelled. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            var _ = process.results(message("DROP", key), _ -> {});
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
