package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskBuilder;
import io.mobula.report.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ObjectsProcessIT {
    private static final int BYTES = 1 << 20;
    private static final int OBJECTS = 200;
    /** All rounds together exceed the driver's store, so the test fails if the driver does not free its objects. */
    private static final int ROUNDS = 3;

    private static long stored(LocalCluster cluster) throws Exception {
        return cluster.status("node-1").nodes().stream()
                .mapToLong(ClusterStatus.Node::storeUsedBytes)
                .sum();
    }

    /** A separate method, so that all its refs are unreachable when it returns. */
    private static void useMany(Mobula mobula) {
        List<ObjectRef<Integer>> lengths = new ArrayList<>();
        for (int i = 0; i < OBJECTS; i++) {
            ObjectRef<byte[]> ref = mobula.put(new byte[BYTES]);
            lengths.add(mobula.submit(() -> ref.get().length));
        }
        assertEquals(OBJECTS, mobula.getAll(lengths).size());
    }

    @Test
    void objectsThatNobodyRefersToLeaveEveryStore(LocalCluster cluster) throws Exception {
        long before = stored(cluster);
        try (Mobula mobula = cluster.connect()) {
            for (int i = 0; i < ROUNDS; i++) {
                useMany(mobula);
                Until.value(
                        "nothing of them is left in the nodes' stores",
                        LocalCluster.LIMIT,
                        () -> {
                            System.gc();
                            return stored(cluster);
                        },
                        bytes -> bytes <= before);
            }
            assertTrue(mobula.cluster().traffic().sentBytes() >= BYTES); // later ones are lent
        }
    }

    /** The owner is a node, to which the bytes were fetched from another. */
    @Test
    void aCopyFetchedByTheOwnerIsFreedToo(LocalCluster cluster) throws Exception {
        long before = stored(cluster);
        try (Mobula mobula = cluster.connect()) {
            TaskBuilder atOwner = mobula.task().onNode("node-2");
            int length = atOwner.submit(() -> {
                        Mobula own = Mobula.current();
                        ObjectRef<byte[]> far = own.task().onNode("node-3").submit(() -> new byte[BYTES]);
                        return own.task()
                                .onNode("node-2")
                                .submit(() -> far.get().length)
                                .get();
                    })
                    .get(LocalCluster.LIMIT);
            assertEquals(BYTES, length);
            Until.value(
                    "nothing of it is left in the nodes' stores",
                    LocalCluster.LIMIT,
                    () -> {
                        atOwner.submit(System::gc).get();
                        return stored(cluster);
                    },
                    bytes -> bytes <= before);
        }
    }
}
