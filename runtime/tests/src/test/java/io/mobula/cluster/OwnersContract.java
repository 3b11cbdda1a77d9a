package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskBuilder;
import io.mobula.api.TaskContext;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests refs that tasks returned and whose owner, the node that ran the task, dies (REF-11). Nodes are called node-1, which keeps the control log, to node-3. */
abstract class OwnersContract {
    static final Duration LIMIT = LocalCluster.LIMIT;
    private static final int PARENTS = 6;

    abstract Mobula connect();

    /** Kills a node. Returns when it has been replaced or declared dead. */
    abstract void kill(String node) throws Exception;

    @TempDir
    Path dir;

    /** Returns the task's node if the task ran once and not on the control node, which these tests do not kill. */
    Optional<String> whereAlone(int value) throws Exception {
        List<String> nodes = Bodies.nodes(dir, value);
        return nodes.size() == 1 && !nodes.getFirst().equals("node-1")
                ? Optional.of(nodes.getFirst())
                : Optional.empty();
    }

    /** Options for tasks that run on a node that may be killed. */
    static TaskBuilder elsewhere(Mobula mobula) {
        return mobula.task().where("node!=node-1");
    }

    /** The node that ran the first parent task. */
    private String victim() throws Exception {
        return whereAlone(0).orElseThrow();
    }

    /** The result of a parent task: refs in a list, in a map whose order differs from process to process, and a ref from {@code put}. */
    record Children(List<ObjectRef<Integer>> list, Map<String, ObjectRef<byte[]>> map, ObjectRef<Integer> put) {}

    private static Children children(String folder, int parent) throws Exception {
        Bodies.once(folder, parent);
        Mobula mobula = Mobula.current();
        var list = new ArrayList<ObjectRef<Integer>>();
        for (int i = 0; i < 3; i++) {
            int child = i;
            list.add(mobula.submit(() -> 100 * parent + child));
        }
        Map<String, ObjectRef<byte[]>> map = Map.of(
                "small", mobula.submit(() -> new byte[parent + 1]),
                "large", mobula.submit(() -> new byte[Bodies.LARGE_BYTES + parent]));
        return new Children(list, map, mobula.put(-parent));
    }

    private static int sum(Children all) {
        int sum = all.put().get()
                + all.map().get("small").get().length
                + all.map().get("large").get().length;
        for (ObjectRef<Integer> ref : all.list()) sum += ref.get();
        return sum;
    }

    private static int sumOf(int parent) {
        return -parent + parent + 1 + Bodies.LARGE_BYTES + parent + 300 * parent + 3;
    }

    @Test
    void refsThatATaskReturnedOutliveTheirOwner() throws Exception {
        String folder = dir.toString();
        try (Mobula mobula = connect()) {
            var parents = new ArrayList<ObjectRef<Children>>();
            for (int i = 0; i < PARENTS; i++) {
                int parent = i;
                parents.add(elsewhere(mobula).submit(() -> children(folder, parent)));
            }
            List<Children> taken = mobula.getAll(parents);
            String victim = victim();
            kill(victim);
            var inTasks = new ArrayList<ObjectRef<Integer>>();
            for (ObjectRef<Children> parent : parents) inTasks.add(mobula.submit(() -> sum(parent.get())));
            for (Children all : taken) inTasks.add(mobula.submit(() -> sum(all)));
            for (int i = 0; i < PARENTS; i++) {
                assertEquals(sumOf(i), sum(taken.get(i)), "taken out before, parent " + i);
                assertEquals(sumOf(i), sum(parents.get(i).get(LIMIT)), "taken out after, parent " + i);
                assertEquals(sumOf(i), inTasks.get(i).get(LIMIT), "read by a task, parent " + i);
                assertEquals(sumOf(i), inTasks.get(PARENTS + i).get(LIMIT), "given to a task, parent " + i);
                boolean again = Bodies.nodes(dir, i).getFirst().equals(victim) || Bodies.runs(dir, i) > 1;
                assertEquals(again ? 2 : 1, Bodies.runs(dir, i), "parent " + i);
            }
        }
    }

    /** The children have not ended, their parents are forgotten, and tasks wait for what they will return. */
    @Test
    void aTaskThatWaitsForARefOfADeadOwnerGetsTheReplacement() throws Exception {
        String folder = dir.toString();
        try (Mobula mobula = connect()) {
            var children = new ArrayList<ObjectRef<Bodies.Ran>>();
            for (int i = 0; i < PARENTS; i++) {
                int parent = i;
                children.add(elsewhere(mobula)
                        .<ObjectRef<Bodies.Ran>>submit(() -> {
                            Bodies.once(folder, parent);
                            return Mobula.current()
                                    .task()
                                    .cpus(0)
                                    .<Bodies.Ran>submit(() -> Bodies.behindGate(folder, 100 + parent));
                        })
                        .get(LIMIT));
            }
            var dependents = new ArrayList<ObjectRef<Integer>>();
            for (ObjectRef<Bodies.Ran> child : children)
                dependents.add(mobula.submit(() -> child.get().value() + 1_000));
            System.gc(); // frees the refs of the parent tasks
            kill(victim());
            Bodies.openGate(dir);
            for (int i = 0; i < PARENTS; i++) {
                assertEquals(1_100 + i, dependents.get(i).get(LIMIT));
                assertEquals(100 + i, children.get(i).get(LIMIT).value());
            }
        }
    }

    @Test
    void aRefThatCannotBeRecoveredFailsWithTheReason() throws Exception {
        String folder = dir.toString();
        try (Mobula mobula = connect()) {
            var once = new ArrayList<ObjectRef<Integer>>();
            var ofMany = new ArrayList<ObjectRef<Integer>>();
            var diverging = new ArrayList<ObjectRef<Integer>>();
            for (int i = 0; i < PARENTS; i++) {
                int parent = i;
                once.add(elsewhere(mobula)
                        .maxRetries(0)
                        .<ObjectRef<Integer>>submit(() -> {
                            Bodies.once(folder, parent);
                            return Mobula.current().put(parent);
                        })
                        .get(LIMIT));
                ofMany.add(elsewhere(mobula)
                        .<ObjectRef<Integer>>submitMany(1, () -> {
                            Bodies.once(folder, 200 + parent);
                            return List.of(Mobula.current().put(parent));
                        })
                        .getFirst()
                        .get(LIMIT));
                diverging.add(elsewhere(mobula)
                        .<ObjectRef<Integer>>submit(() -> {
                            Bodies.once(folder, 100 + parent);
                            boolean again = TaskContext.current().attempt() > 1;
                            return again
                                    ? Mobula.current().submit(() -> -1)
                                    : Mobula.current().submit(() -> parent);
                        })
                        .get(LIMIT));
            }
            String victim = victim();
            kill(victim);
            int lost = 0;
            for (int i = 0; i < PARENTS; i++) {
                ObjectRef<Integer> ref = once.get(i);
                if (!Bodies.nodes(dir, i).getFirst().equals(victim)) {
                    assertEquals(i, ref.get(LIMIT));
                    continue;
                }
                var failure = assertThrows(ObjectLostException.class, () -> ref.get(LIMIT));
                assertEquals(ErrorCode.OWNER_DIED, failure.code());
                assertTrue(failure.getMessage().contains("Allow retries"), failure.getMessage());
                assertEquals(1, Bodies.runs(dir, i));
                lost++;
            }
            assertTrue(lost > 0);
            for (int i = 0; i < PARENTS; i++) {
                ObjectRef<Integer> ref = ofMany.get(i);
                if (!Bodies.nodes(dir, 200 + i).getFirst().equals(victim)) continue;
                var failure = assertThrows(ObjectLostException.class, () -> ref.get(LIMIT));
                assertEquals(ErrorCode.OWNER_DIED, failure.code());
                assertTrue(failure.getMessage().contains("rather than submitMany or stream"), failure.getMessage());
            }
            for (int i = 0; i < PARENTS; i++) {
                ObjectRef<Integer> ref = diverging.get(i);
                if (!Bodies.nodes(dir, 100 + i).getFirst().equals(victim)) {
                    assertEquals(i, ref.get(LIMIT));
                    continue;
                }
                var failure = assertThrows(ObjectLostException.class, () -> ref.get(LIMIT));
                assertEquals(ErrorCode.TASK_DIVERGED, failure.code());
            }
        }
    }
}
