package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.TaskFailedException;
import io.mobula.serve.Adder.Point;
import io.mobula.serve.Adder.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Batches of the calls of a handle. */
abstract class HandleBatchContract extends ServeFixture {
    @Test
    void itemsOfOneMethodShareABatch() {
        Handle<Adder> handle = adder().batch(3, Duration.ofSeconds(20)).deploy(() -> new Adder(1));
        var refs = new ArrayList<ObjectRef<Sum>>();
        for (int i = 0; i < 3; i++) refs.add(handle.callBatched(Adder::addAll, new Point(i, 0)));
        for (int i = 0; i < 3; i++) assertEquals(new Sum(i, 3), refs.get(i).get(Duration.ofSeconds(20)));
    }

    private static List<Integer> doubleInPlace(Adder unused, List<int[]> items) {
        for (int[] item : items) item[0] *= 2;
        if (items.stream().anyMatch(item -> item[0] < 0)) throw new IllegalArgumentException("negative");
        return items.stream().map(item -> item[0]).toList();
    }

    @Test
    void theRepeatOfABatchGetsItsItemsUnchanged() {
        Handle<Adder> handle = adder().batch(4, Duration.ofSeconds(20)).deploy(() -> new Adder(1));
        var refs = new ArrayList<ObjectRef<Integer>>();
        for (int number : List.of(1, 2, 3, -4))
            refs.add(handle.callBatched(HandleBatchContract::doubleInPlace, new int[] {number}));
        for (int i = 0; i < 3; i++) assertEquals(2 * i + 2, refs.get(i).get(Duration.ofSeconds(20)));
        assertThrows(TaskFailedException.class, () -> refs.getLast().get(Duration.ofSeconds(20)));
    }

    @Test
    void anItemThatFailsInABatchFailsAlone() {
        Handle<Adder> handle = adder().batch(4, Duration.ofSeconds(20)).deploy(() -> new Adder(1));
        var refs = new ArrayList<ObjectRef<Sum>>();
        for (int i = 0; i < 4; i++) refs.add(handle.callBatched(Adder::addPositive, new Point(i == 2 ? -2 : i, 0)));
        for (int i = 0; i < 4; i++) {
            ObjectRef<Sum> ref = refs.get(i);
            if (i != 2) {
                assertEquals(i, ref.get(Duration.ofSeconds(20)).sum());
                continue;
            }
            Throwable cause = assertThrows(TaskFailedException.class, () -> ref.get(Duration.ofSeconds(20)))
                    .getCause();
            assertEquals(
                    "x is -2",
                    assertInstanceOf(IllegalArgumentException.class, cause).getMessage());
        }
    }
}
