package io.mobula.serve;

import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.Tensor;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The class that {@link ServeContract} deploys. It adds numbers, alone or in batches, throws exceptions, or blocks calls until the test releases them. */
final class Adder {
    record Point(int x, double y) {
        Point {
            if (y < 0) throw new IllegalArgumentException("y is " + y + ": it must not be negative");
        }
    }

    record Sum(double sum, int version) {}

    /**
     * Holds the calls of {@link #gated} until the test releases them. All copies of this class in the JVM share it, because a replica may load its own copy.
     */
    static final Semaphore GATE = shared("mobula.test.gate", () -> new Semaphore(0));

    /** The number of calls that have reached the gate. */
    static final AtomicInteger ENTERED = shared("mobula.test.entered", AtomicInteger::new);

    /** The signature of {@link #infer}. */
    static final ModelSignature DOUBLES =
            ModelSignature.none().version("7").input("in", Datatype.FP32, -1).output("out", Datatype.FP32, -1);

    private final int version;

    Adder(int version) {
        this.version = version;
    }

    Sum add(Point p) {
        return new Sum(p.x() + p.y(), version);
    }

    List<Sum> addAll(List<Point> points) {
        return points.stream().map(p -> new Sum(p.x() + p.y(), points.size())).toList();
    }

    List<Sum> addPositive(List<Point> points) {
        for (Point p : points) if (p.x() < 0) throw new IllegalArgumentException("x is " + p.x());
        return addAll(points);
    }

    Sum fail(Point p) {
        throw new IllegalStateException("cannot add " + p.x());
    }

    Sum gated(Point p) throws InterruptedException {
        // Not through the static fields: strict mode refuses a route that shares them with the test.
        shared("mobula.test.entered", AtomicInteger::new).incrementAndGet();
        awaitGate();
        return add(p);
    }

    static void awaitGate() throws InterruptedException {
        shared("mobula.test.gate", () -> new Semaphore(0)).acquire();
    }

    InferResponse infer(InferRequest request) {
        float[] in = request.input("in").floats();
        float[] out = new float[in.length];
        for (int i = 0; i < in.length; i++) out[i] = in[i] * 2;
        return InferResponse.of(Tensor.fp32("out", request.input("in").shape(), out));
    }

    @SuppressWarnings("unchecked") // one class for each name
    private static <T> T shared(String name, Supplier<T> make) {
        return (T) System.getProperties().computeIfAbsent(name, _ -> make.get());
    }
}
