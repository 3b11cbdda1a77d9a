package io.mobula.bench.chaos;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;

/** Runs many small tasks at once. */
final class TaskLoad extends Load {
    private final Mobula mobula;

    TaskLoad(Mobula mobula) {
        super("tasks", 400);
        this.mobula = mobula;
    }

    @Override
    ObjectRef<Long> submit(long index) {
        return mobula.submit(() -> square(index));
    }

    @Override
    Long expected(long index) {
        return square(index);
    }

    static long square(long index) {
        return index * index;
    }
}
