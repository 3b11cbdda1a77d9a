package io.mobula.session.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.core.waiting.WaitClock;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Reports of waits in an embedded program, with the usual delay set to zero. */
class CapacityWatchTest {
    static final class IdleActor {
        int ping() {
            return 1;
        }
    }

    private final LinkedBlockingQueue<List<String>> told = new LinkedBlockingQueue<>();

    /** Records the texts that {@code mobula status} would show. */
    private record Recording(NodeQuestions answers, LinkedBlockingQueue<List<String>> told) implements NodeQuestions {
        @Override
        public ResourceUsers occupants(Collection<ProcessId> nodes) {
            return answers.occupants(nodes);
        }

        @Override
        public Jobs jobs() {
            return answers.jobs();
        }

        @Override
        public void tellWaits(List<String> texts) {
            told.add(texts);
        }
    }

    private void look(Mobula mobula) {
        JobRuntime runtime = ((MobulaSession) mobula).runtime();
        var answers = new EmbeddedAnswers(runtime.process(), JobShare.USUAL);
        CapacityWatch.ofProgram(runtime.capacity(), runtime.job(), new Recording(answers, told), new WaitClock(0))
                .look();
    }

    private static double cpus() {
        return Runtime.getRuntime().availableProcessors();
    }

    @Test
    void anActorThatWaitsForAnotherIsReported() throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            ActorHandle<IdleActor> first =
                    mobula.actor().name("first").cpus(cpus()).start(IdleActor::new);
            first.call(IdleActor::ping).get();
            ActorHandle<IdleActor> second = mobula.actor().cpus(1).start(IdleActor::new);
            look(mobula);
            List<String> texts = told.poll(10, TimeUnit.SECONDS);
            assertEquals(1, texts.size(), texts.toString());
            String text = texts.getFirst();
            assertTrue(
                    text.startsWith("1 IdleActor actor waits for 1 cpu: actor first of the same program holds"), text);
            assertEquals(text, second.explain().summary(), "the program is told the same when it asks");
            first.stop().get();
            assertEquals(1, second.call(IdleActor::ping).get());
        }
    }

    @Test
    void aTaskThatWaitsForAnActorIsReportedAndOneThatQueuesBehindTasksIsNot() throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            List<ObjectRef<Boolean>> queue = java.util.stream.IntStream.range(0, 3 * (int) cpus())
                    .mapToObj(_ -> mobula.submit(() -> WAIT.await(30, TimeUnit.SECONDS)))
                    .toList();
            look(mobula);
            assertNull(told.poll(300, TimeUnit.MILLISECONDS));
            String queued = queue.getLast().explain().summary();
            assertTrue(queued.contains("is queued behind") && queued.contains("of its own program"), queued);
            WAIT.countDown();
            mobula.getAll(queue);

            ActorHandle<IdleActor> sitter =
                    mobula.actor().name("sitter").cpus(cpus()).start(IdleActor::new);
            sitter.call(IdleActor::ping).get();
            ObjectRef<Integer> task = mobula.task().name("late").submit(() -> 7);
            look(mobula);
            List<String> texts = told.poll(10, TimeUnit.SECONDS);
            assertTrue(texts.getFirst().startsWith("Task late waits for 1 cpu: actor sitter"), texts.toString());
            assertEquals(texts.getFirst(), task.explain().summary());
            sitter.stop().get();
            assertEquals(7, task.get(Duration.ofSeconds(30)));
        }
    }

    @Test
    void aTaskThatHasLentItsCpuToAnActorIsNotReported() throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            double all = cpus();
            ObjectRef<Boolean> leader = mobula.submit(() -> Mobula.current()
                    .actor()
                    .cpus(all)
                    .start(IdleActor::new)
                    .call(_ -> {
                        CALLED.countDown();
                        return RETURN.await(60, TimeUnit.SECONDS);
                    })
                    .get());
            assertTrue(CALLED.await(60, TimeUnit.SECONDS));
            ObjectRef<Integer> late = mobula.task().name("late").cpus(0.5).submit(() -> 7);
            look(mobula);
            List<String> texts = told.poll(60, TimeUnit.SECONDS);
            assertEquals(1, texts.size(), texts.toString());
            assertTrue(texts.getFirst().startsWith("Task late waits"), texts.toString());
            late.cancel();
            RETURN.countDown();
            assertTrue(leader.get());
        }
    }

    private static final CountDownLatch WAIT = new CountDownLatch(1);
    private static final CountDownLatch CALLED = new CountDownLatch(1);
    private static final CountDownLatch RETURN = new CountDownLatch(1);
}
