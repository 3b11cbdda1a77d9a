package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.log.Streams;
import io.mobula.workflow.GeneratedStep.Context;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills generated workflows twice at a random write, and continues each time in a new JVM, whose sets have other orders.
 * Every second workflow is edited after the first kill. A run must end like the reference in plain Java, or stop before
 * its next effect; without an edit it must not stop.
 *
 * <p>{@code -Dtests.seed} sets the first seed.
 */
@Tag("pipeline")
class ReplaySearchTest {
    private static final int LIVES = 3;
    private static final int AT_ONCE = 8;

    @Test
    void aContinuedRunIsRightOrStops(@TempDir Path folder) throws Exception {
        search(folder, 60);
    }

    @Test
    @Tag("drill")
    @Timeout(600)
    @Tag("slow")
    void soAreManyMore(@TempDir Path folder) throws Exception {
        search(folder, 400);
    }

    private static void search(Path folder, int count) throws Exception {
        String first = System.getProperty("tests.seed", "0");
        for (int life = 1; life <= LIVES; life++) {
            Process program = Programs.start(
                    ReplaySearchTest.class,
                    ConnectOptions.embedded().withDirectory(folder),
                    folder.toString(),
                    first,
                    "" + count,
                    "" + life);
            try {
                assertEquals(0, program.waitFor(), Files.readString(folder.resolve("programs.log")));
            } finally {
                program.destroyForcibly();
            }
        }
        List<String> ends = Trace.in(folder).words();
        System.out.println(ends.stream().collect(Collectors.groupingBy(end -> end, Collectors.counting())));
        assertTrue(ends.containsAll(List.of("killed", "right", "right after an edit", "stopped")), ends::toString);
    }

    /** One life of all runs. It ends without closing anything. */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        long first = Long.parseLong(arguments[1]);
        int life = Integer.parseInt(arguments[3]);
        Mobula mobula = Mobula.connect();
        GeneratedStep.SESSION.set(mobula);
        var writesLeft = new ConcurrentHashMap<String, AtomicInteger>();
        RunStorage real = RunStorage.of(mobula);
        RunStorage storage = FaultyStorage.of(real, change -> {
            Optional<AtomicInteger> left = change.parts().stream()
                    .map(Transaction.Part::stream)
                    .filter(stream -> stream.startsWith(Streams.EVENTS.of()))
                    .findFirst()
                    .map(stream ->
                            writesLeft.get(stream.substring(Streams.EVENTS.of().length())));
            return left.isPresent() && left.get().decrementAndGet() < 0
                    ? new CompletableFuture<>()
                    : real.journal().write(change);
        });
        var workflows = new Workflows(
                new RunClient(mobula, storage, InstantSource.system(), WorkflowLoader.INSTANCE), Optional.empty());
        List<String> problems = LongStream.range(first, first + Long.parseLong(arguments[2]))
                .boxed()
                .gather(Gatherers.mapConcurrent(AT_ONCE, seed -> {
                    try {
                        new Case(seed, folder).live(life, workflows, writesLeft);
                        return "";
                    } catch (Exception | AssertionError problem) {
                        List<String> paths = workflows.find("seed" + seed + "-1").stream()
                                .flatMap(run -> run.steps().stream())
                                .map(StepStatus::path)
                                .toList();
                        return "Seed %d, life %d: %s%n  %s%n  %s"
                                .formatted(seed, life, problem, GeneratedStep.generate(random(seed), 0, true), paths);
                    }
                }))
                .filter(problem -> !problem.isEmpty())
                .toList();
        problems.forEach(System.out::println);
        Runtime.getRuntime().halt(problems.isEmpty() ? 0 : 1);
    }

    private static Random random(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private record Case(long seed, Path folder) {
        void live(int life, Workflows workflows, Map<String, AtomicInteger> writesLeft) throws Exception {
            Random random = random(seed);
            List<GeneratedStep> original = GeneratedStep.generate(random, 0, true);
            boolean isEdited = seed % 2 == 1 && life > 1;
            List<GeneratedStep> steps = isEdited ? GeneratedStep.edit(original, random) : original;
            Trace effects = Trace.in(Files.createDirectories(folder.resolve("effects-" + seed)));
            Trace ends = Trace.in(folder);
            var reference = new Context(null, effects);
            String expected = GeneratedStep.run(steps, reference, "in");
            Workflow<Void, String> workflow =
                    Workflow.durable("seed" + seed, (w, _) -> GeneratedStep.run(steps, new Context(w, effects), "in"));
            String id = workflow.name() + "-1";
            if (workflows
                    .find(id)
                    .filter(run -> run.status().state().hasEnded())
                    .isPresent()) return;

            int writes = new SplittableRandom(LIVES * seed + life)
                    .nextInt(2 + reference.expected().size() / life);
            var left = new AtomicInteger(life == LIVES ? Integer.MAX_VALUE : writes + 1);
            writesLeft.put(id, left);
            boolean differs = life > 1 && workflows.compare(workflow, id).verdict() == Comparison.Verdict.DIFFERS;
            if (differs) left.set(Integer.MAX_VALUE);
            List<String> before = effects.words();
            Run<String> run = workflows.startOnce("key", workflow, null);
            boolean getsSignals = life == LIVES || seed % 4 < 2;
            for (int number = 1; getsSignals && number <= reference.signals(); number++) send(run, number);
            Trace.until(() -> left.get() < 0
                    || run.status().state().hasEnded()
                    || (!getsSignals && !differs && waitsForSignal(run)));
            if (!run.status().state().hasEnded()) {
                ends.note("killed");
            } else if (differs) {
                WorkflowException stop = assertThrows(WorkflowException.class, run::result);
                assertTrue(isEdited && life == 2, stop.getMessage());
                assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code(), stop.getMessage());
                assertEquals(before, effects.words(), "effects before the stop");
                ends.note("stopped");
            } else {
                assertEquals(expected, run.result());
                assertTrue(effects.words().containsAll(reference.expected()), "an effect is missing");
                if (!isEdited) assertOnlyLostAttemptsWereRepeated(run, reference.expected(), effects.words());
                ends.note(isEdited ? "right after an edit" : "right");
            }
        }

        private static void send(Run<?> run, int number) {
            try {
                run.send(GeneratedStep.GO, number, "signal " + number);
            } catch (WorkflowException stopped) {
                assertTrue(run.status().state().hasEnded());
            }
        }

        private static boolean waitsForSignal(Run<?> run) {
            return run.steps().stream()
                    .anyMatch(step -> step.state() == StepStatus.State.WAITING
                            && step.note().contains("signal"));
        }

        private static void assertOnlyLostAttemptsWereRepeated(
                Run<?> run, List<String> expected, List<String> effects) {
            int lost =
                    run.steps().stream().mapToInt(step -> step.attempts() - 1).sum();
            assertEquals(Set.copyOf(expected), Set.copyOf(effects));
            assertTrue(effects.size() <= expected.size() + lost, "an effect was repeated");
        }
    }
}
