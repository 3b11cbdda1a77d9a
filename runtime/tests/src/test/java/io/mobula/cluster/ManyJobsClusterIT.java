package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.attach.client.ListingClient;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs on a cluster whose nodes hear only of the jobs that they have to do with (CTL-20). */
@Tag("slow")
class ManyJobsClusterIT {
    private static final int SIZE = 1 << 20;
    private static final int CAPTURED = 8;

    @TempDir
    private Path place;

    private ManyJobsCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    static final class Keeper {
        ObjectRef<byte[]> keep() {
            return Mobula.current().put(new byte[SIZE]);
        }
    }

    @Test
    void aJobUsesAnActorOfAnotherThatItsNodesHaveNeverHeardOf() throws Exception {
        cluster = new ManyJobsCluster(place, true);
        try (Mobula owner = cluster.connect(1);
                Mobula user = cluster.connect(2)) {
            ActorHandle<Keeper> own =
                    owner.actor().name("keeper").onNode("node-1").start(Keeper::new);
            own.call(Keeper::keep).get(LocalCluster.LIMIT);
            assertEquals(
                    1,
                    ListingClient.list(cluster.address(3), cluster.access, LocalCluster.LIMIT)
                            .actors()
                            .size());
            Until.holds(
                    "a listing has the executor",
                    LocalCluster.LIMIT,
                    () -> cluster.view(3).executors().size() == 1);

            ActorHandle<Keeper> found = user.find(Keeper.class, "keeper").orElseThrow();
            List<ObjectRef<byte[]>> hidden = List.of(found.call(Keeper::keep).get(LocalCluster.LIMIT));
            // The task's node has only the ref, whose owner is an executor of the other job.
            ObjectRef<Integer> length =
                    user.task().onNode("node-3").submit(() -> hidden.getFirst().get().length);
            assertEquals(SIZE, length.get(LocalCluster.LIMIT));

            cluster.stop(2);
            assertEquals(SIZE, found.call(Keeper::keep).get(LocalCluster.LIMIT).get(LocalCluster.LIMIT).length);
            own.kill();
            Until.holds(
                    "the actor has ended",
                    LocalCluster.LIMIT,
                    () -> found.explain().toString().contains("killed"));
            var failure = assertThrows(
                    MobulaException.class, () -> found.call(Keeper::keep).get(LocalCluster.LIMIT));
            assertEquals(ErrorCode.ACTOR_DIED, failure.code());
        }
    }

    @Test
    void aTaskLearnsThatTheOwnerOfARefDiedBeforeItsNodeHeardOfThatJob() throws Exception {
        cluster = new ManyJobsCluster(place, true);
        try (Mobula user = cluster.connect(2)) {
            List<ObjectRef<byte[]>> hidden;
            try (Mobula owner = cluster.connect(1)) {
                ActorHandle<Keeper> own =
                        owner.actor().name("keeper").onNode("node-1").start(Keeper::new);
                own.call(Keeper::keep).get(LocalCluster.LIMIT);
                hidden = List.of(user.find(Keeper.class, "keeper")
                        .orElseThrow()
                        .call(Keeper::keep)
                        .get(LocalCluster.LIMIT));
            }
            Until.holds(
                    "the owner has ended",
                    LocalCluster.LIMIT,
                    () -> cluster.view(1).executors().stream()
                            .noneMatch(executor -> executor.host().name().equals("node-1")));

            ObjectRef<Integer> length =
                    user.task().onNode("node-3").submit(() -> hidden.getFirst().get().length);

            var failure = assertThrows(MobulaException.class, () -> length.get(LocalCluster.LIMIT));
            assertEquals(ErrorCode.OWNER_DIED, failure.code(), failure.toString());
        }
    }

    static final class Shelf {
        final List<ObjectRef<byte[]>> refs = new ArrayList<>();
    }

    /** Gives the reader refs that the owner has made. Only the reader holds them afterwards. */
    private static List<ObjectRef<byte[]>> handedOn(List<ObjectRef<byte[]>> refs, Mobula owner, Mobula reader) {
        ActorHandle<Shelf> own = owner.actor().name("shelf").onNode("node-1").start(Shelf::new);
        own.call(shelf -> shelf.refs.addAll(refs)).get(LocalCluster.LIMIT);
        var foreign = reader.find(Shelf.class, "shelf")
                .orElseThrow()
                .call(shelf -> shelf.refs)
                .get(LocalCluster.LIMIT);
        own.kill();
        refs.forEach(ObjectRef::release);
        return foreign;
    }

    private static byte[] noise(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @Test
    @Tag("drill")
    void aProgramReadsTheObjectsOfAnotherAlsoAfterBothHaveLostTheirHomes() throws Exception {
        cluster = new ManyJobsCluster(place, false);
        try (Mobula owner = cluster.connect(2);
                Mobula reader = cluster.connect(3)) {
            List<Integer> sizes = List.of(10, SIZE, 11, SIZE + 1);
            var made = new ArrayList<>(
                    sizes.stream().map(size -> owner.put(noise(size))).toList());
            made.add(owner.task().onNode("node-1").submit(() -> noise(SIZE + 2)));
            List<ObjectRef<byte[]>> foreign = handedOn(made, owner, reader);

            for (int i = 0; i < sizes.size(); i++) {
                if (i == 2) List.of(2, 3).forEach(cluster::stop);
                assertArrayEquals(noise(sizes.get(i)), foreign.get(i).get(LocalCluster.LIMIT));
            }
            assertArrayEquals(noise(SIZE + 2), foreign.getLast().get(LocalCluster.LIMIT));
        }
    }

    @Test
    void theObjectOfAnotherProgramEndsWithThatProgram() throws Exception {
        cluster = new ManyJobsCluster(place, false);
        try (Mobula reader = cluster.connect(3)) {
            ObjectRef<byte[]> foreign;
            try (Mobula owner = cluster.connect(3)) {
                foreign =
                        handedOn(List.of(owner.put(noise(SIZE))), owner, reader).getFirst();
            }
            var failure = assertThrows(MobulaException.class, () -> foreign.get(LocalCluster.LIMIT));
            assertEquals(ErrorCode.OWNER_DIED, failure.code());
        }
    }

    static final class Delegator {
        private final List<ObjectRef<byte[]>> captured;

        Delegator(List<ObjectRef<byte[]>> captured) {
            this.captured = captured;
        }

        int countOn(String node) {
            int count = captured.size();
            return Mobula.current().task().onNode(node).submit(() -> count).get();
        }

        int callOther() {
            ActorHandle<Keeper> keeper =
                    Mobula.current().find(Keeper.class, "keeper").orElseThrow();
            return keeper.call(one -> one.keep().get().length).get();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDetachedActorUsesNodesThatHaveNotHeardOfItsJob(boolean hasExecutors) throws Exception {
        cluster = new ManyJobsCluster(place, hasExecutors);
        try (Mobula user = cluster.connect(1)) { // its home follows the job of each actor that it finds
            ActorHandle<Keeper> keeper =
                    user.actor().name("keeper").onNode("node-2").start(Keeper::new);
            keeper.call(Keeper::keep).get(LocalCluster.LIMIT);
            try (Mobula first = cluster.connect(1)) {
                var captured = new ArrayList<ObjectRef<byte[]>>();
                for (int i = 0; i < CAPTURED; i++) captured.add(first.put(new byte[SIZE + i]));
                var _ = first.actor()
                        .name("delegator")
                        .onNode("node-1")
                        .detached()
                        .start(() -> new Delegator(captured));
            }

            cluster.startNode();
            Until.holds(
                    "a new node has fetched a value that it must keep",
                    LocalCluster.LIMIT,
                    () -> hasCapturedValue("node-4"));

            ActorHandle<Delegator> found =
                    user.find(Delegator.class, "delegator").orElseThrow();
            for (String node : List.of("node-3", "node-4"))
                assertEquals(CAPTURED, found.call(one -> one.countOn(node)).get(LocalCluster.LIMIT));
            assertEquals(SIZE, found.call(Delegator::callOther).get(LocalCluster.LIMIT));
            keeper.kill();
        }
    }

    private boolean hasCapturedValue(String node) {
        File[] files = place.resolve(node).resolve("durable").toFile().listFiles();
        return files != null
                && Stream.of(files).anyMatch(file -> file.length() >= SIZE && file.length() < SIZE + 1_000);
    }
}
