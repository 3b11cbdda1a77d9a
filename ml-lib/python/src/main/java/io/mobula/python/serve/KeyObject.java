package io.mobula.python.serve;

import io.mobula.python.protocol.Asks;
import io.mobula.serve.HealthCheck;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The Python object of one key. The objects of all keys of a replica share its worker. */
record KeyObject(ReplicaProcess process, String key, Map<String, RequestParts> parts, boolean hasHealthCheck)
        implements PythonObject, HealthCheck, AutoCloseable {
    @Override
    public List<Object> results(String call, String target, Object input, Consumer<Object> elements)
            throws InterruptedException {
        return process.results(key, call, target, input, elements);
    }

    @Override
    public double scalingMetric() throws InterruptedException {
        return process.call(Asks.NONE, ".scaling_metric", key).as(Double.class);
    }

    @Override
    public void check() throws InterruptedException {
        if (hasHealthCheck) process.call(Asks.NONE, ".check_health", key);
    }

    /** May run on the thread of the replica's last request, which is interrupted if that was cancelled. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            process.call(Asks.NONE, ".drop", key);
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }
}
