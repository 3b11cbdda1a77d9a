package io.mobula.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.resource.Resources;
import io.mobula.serve.Serve;
import io.mobula.tune.Choice;
import io.mobula.tune.Display;
import io.mobula.tune.Result;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the libraries react to common mistakes of a program. It is outside their packages, so that its lambdas count as the user's. */
@Timeout(120)
class ProgramMistakesTest {
    private static final Resources ALL_CPUS =
            Resources.cpus(Runtime.getRuntime().availableProcessors());
    private static int factor = 1;

    record Config(@Choice({1, 2}) int number) {}

    record Loss(double value) {}

    record Model(int weight) {}

    private static Tuner<Config, Loss> tuner() {
        return Tuner.over(SearchSpace.of(Config.class))
                .minimize(Loss::value)
                .search(Search.grid())
                .display(Display.NONE);
    }

    private static int attemptsOutOfMemory(Mobula mobula, Retry retry) {
        var results = tuner().retry(retry).fit(mobula, "memory", (config, trial) -> {
            if (config.number() == 2) throw new OutOfMemoryError("Java heap space");
            trial.report(new Loss(0));
        });
        assertTrue(results.table().matches("(?s).*out of memory: Java heap space \\(.*[0-9] MiB.*"), results.table());
        return results.failures().getFirst().attempts();
    }

    @Test
    void aTrialThatRanOutOfMemoryIsRetriedOnlyIfThatErrorIsNamed() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            assertEquals(1, attemptsOutOfMemory(mobula, Retry.times(1)));
            assertEquals(1, attemptsOutOfMemory(mobula, Retry.times(1).on(Throwable.class)));
            assertEquals(2, attemptsOutOfMemory(mobula, Retry.times(1).on(OutOfMemoryError.class)));
        }
    }

    @Test
    void aCaptureThatCannotBeSentIsNamedWithTheUsersLambdaAndARemedy() {
        PrintStream log = System.out;
        for (ConnectOptions options : List.of(ConnectOptions.strict(), ConnectOptions.embedded())) {
            try (Mobula mobula = Mobula.connect(options)) {
                String message = assertThrows(
                                CaptureException.class, () -> tuner().fit(mobula, "capture", (_, _) -> log.flush()))
                        .getMessage();
                assertTrue(message.contains("ProgramMistakesTest") && message.contains("captured log"), message);
                assertTrue(message.contains("inside the body"), message);
                assertFalse(message.contains("TrialTasks"), message);
            }
        }
    }

    @Test
    void strictModeRefusesFactoriesAndRoutesThatReadAChangedStatic() {
        factor = 2;
        try (Mobula mobula = Mobula.connect(ConnectOptions.strict());
                Serve serve = Serve.on(mobula)) {
            var plain = serve.deployment("model", Model.class);
            var routed = plain.post("/times", Integer.class, (_, x) -> x * factor);
            for (CaptureException refusal : List.of(
                    assertThrows(CaptureException.class, () -> plain.deploy(() -> new Model(factor))),
                    assertThrows(CaptureException.class, () -> routed.deploy(() -> new Model(1))))) {
                assertEquals(ErrorCode.CAPTURE_STATIC_STATE, refusal.code());
                assertTrue(refusal.getMessage().contains("ProgramMistakesTest.factor"), refusal.getMessage());
            }
            assertEquals(List.of(), serve.status().deployments());
        }
    }

    @Test
    void embeddedModeOnlyWarnsOfAFactoryThatReadsAChangedStatic() throws Exception {
        factor = 2;
        try (var log = new LoggedMessages();
                Mobula mobula = Mobula.connect(ConnectOptions.embedded());
                Serve serve = Serve.on(mobula)) {
            var model = serve.deployment("model", Model.class).deploy(() -> new Model(factor + 1));
            assertEquals(3, model.call(Model::weight).get());
            log.await("ProgramMistakesTest.factor");
        }
    }

    @Test
    @Tag("slow")
    void aTrialThatIgnoresInterruptsTimesOutAndTheNextGetsItsCpus(@TempDir Path folder) throws Exception {
        String hold = Files.createFile(folder.resolve("hold")).toString();
        try (var log = new LoggedMessages();
                Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var results = tuner().resources(ALL_CPUS)
                    .concurrency(1)
                    .trialTimeout(Duration.ofSeconds(3))
                    .fit(mobula, "endless", (config, trial) -> {
                        while (config.number() == 1 && Files.exists(Path.of(hold))) {
                            var _ = Thread.interrupted();
                            LockSupport.parkNanos(5_000_000);
                        }
                        trial.report(new Loss(0));
                    });
            assertEquals(
                    List.of(TrialStatus.TIMED_OUT),
                    results.failures().stream().map(Result::status).toList(),
                    results.table());
            assertEquals(2, results.best().config().number());
            String warning = log.await("after it was interrupted");
            assertTrue(warning.contains("endless/trial-"), warning);
            Files.delete(Path.of(hold));
        }
    }
}
