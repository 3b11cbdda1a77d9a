package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duty;
import io.mobula.run.duty.Worker;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.exec.TriggerWorker;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.workflow.Cause;
import io.mobula.workflow.FaultyStorage;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TRIG-1, with evaluators that die before or after their writes, and a rival that acts between their reads and writes. */
@Timeout(120)
class ExactlyOnceSimTest {
    private static final int ROUNDS = 12;
    private static final Workflow<Void, Integer> UPSTREAM = Workflow.durable("upstream", Void.class, (_, _) -> 1);
    private static final List<String> TRIGGERS = List.of("times", "files", "after", "hook", "late");

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final Map<String, Worker> workers = new HashMap<>();
    private Runnable rival = () -> {};

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyCauseStartsOneRun(long seed, @TempDir Path folder, @TempDir Path inbox) throws IOException {
        var random = new Random(seed);
        try (var rig = new TriggerRig(folder)) {
            Overlap overlap = seed % 2 == 0 ? Overlap.QUEUE : Overlap.ALLOW;
            rig.clock.set(Duration.ofDays(1).toMillis());
            rig.set(
                    Trigger.every("times", Duration.ofMinutes(1))
                            .missed(Missed.ALL)
                            .overlap(overlap),
                    ECHO);
            rig.set(Trigger.files("files", inbox.toString()).overlap(overlap), ECHO);
            rig.set(Trigger.after("after", "upstream").overlap(overlap), ECHO);
            rig.set(Trigger.every("stuck", Duration.ofMinutes(1)), TriggerRig.WAITS);
            rig.set(Trigger.deadline("late", "stuck", Duration.ofSeconds(5)).overlap(overlap), ECHO);
            rig.set(Trigger.webhook("hook", "key").overlap(overlap), ECHO);
            List<String> partitions =
                    IntStream.range(0, ROUNDS).mapToObj(i -> "part " + i).toList();
            var plan = new BackfillPlan(
                    "echo", "null", new BackfillItems.Partitions(partitions), ROUNDS, Backfill.Only.ALL, 2);
            String backfill = new BackfillStore(RecordJournal.of(rig.client.storage())).add(plan, 0);
            RunClient faulty =
                    rig.client(storage -> FaultyStorage.of(storage, change -> write(storage, change, random)));

            var expected = new ArrayList<>(partitions);
            for (int round = 0; round < ROUNDS; round++) {
                expected.add("times@" + Instant.ofEpochMilli(rig.clock.addAndGet(60_000)));
                expected.add("late@" + Instant.ofEpochMilli(rig.clock.get()));
                expected.add(Files.createFile(inbox.resolve("file" + round)).toString());
                Run<Integer> upstream = rig.workflows.start(UPSTREAM, null);
                upstream.result();
                expected.add(upstream.id());
                if (random.nextBoolean()) upstream.delete();
                expected.add("request " + round);
                postUntilAnswered(rig, faulty, expected.getLast());
                for (int step = 0; step < 20; step++) {
                    if (step % 5 == 0) step(BackfillSource.DUTY, backfill, faulty, rig.client);
                    else step(TriggerWorker.DUTY, TRIGGERS.get(random.nextInt(TRIGGERS.size())), faulty, rig.client);
                }
            }
            heal(rig, backfill);
            assertEquals(
                    expected.stream().sorted().toList(),
                    started(rig).stream().sorted().toList());
        }
    }

    private CompletableFuture<OptionalLong> write(RunStorage storage, Transaction change, Random random) {
        if (random.nextInt(5) == 0) throw new Crash();
        if (random.nextInt(3) == 0) rival.run();
        OptionalLong written = RecordJournal.of(storage).write(change).join();
        if (random.nextInt(5) == 0) throw new Crash();
        return CompletableFuture.completedFuture(written);
    }

    private void postUntilAnswered(TriggerRig rig, RunClient faulty, String body) {
        rival = () -> TriggerRig.post(rig.client, "hook", body);
        while (true) {
            try {
                TriggerRig.post(faulty, "hook", body);
                return;
            } catch (Crash noAnswer) {
                // The sender repeats its request.
            }
        }
    }

    private void step(Duty duty, String name, RunClient faulty, RunClient sound) {
        rival = () -> workers.computeIfAbsent(
                        "rival " + name, _ -> duty.workers().apply(sound, name))
                .work();
        try {
            workers.computeIfAbsent(name, _ -> duty.workers().apply(faulty, name))
                    .work();
        } catch (Crash crash) {
            workers.remove(name);
        }
    }

    private static void heal(TriggerRig rig, String backfill) {
        for (int listing = 0; listing < 3; listing++) {
            rig.clock.addAndGet(10_000);
            for (String trigger : TRIGGERS)
                do {
                    rig.causes();
                    rig.advance(trigger, Duration.ZERO);
                } while (rig.triggers.status(trigger).waiting() > 0);
        }
        while (Backfills.on(rig.program).status(backfill).state() == BackfillStatus.State.RUNNING) {
            rig.causes();
            BackfillSource.DUTY.workers().apply(rig.client, backfill).work();
        }
    }

    private static List<String> started(TriggerRig rig) {
        var started = new ArrayList<>(rig.keys(ECHO));
        started.removeIf(key -> !key.contains("@"));
        for (Cause cause : rig.causes()) {
            started.addAll(cause.files());
            if (cause.kind() != Cause.Kind.SCHEDULE
                    && cause.kind() != Cause.Kind.DEADLINE
                    && cause.files().isEmpty()) started.add(cause.run() + cause.body() + cause.partition());
        }
        return started;
    }
}
