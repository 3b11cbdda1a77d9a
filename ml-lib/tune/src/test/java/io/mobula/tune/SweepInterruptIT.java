package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cluster.ProcessSignals;
import io.mobula.tune.Sweeps.Epoch;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests Ctrl-C in a program that waits for its sweep. */
class SweepInterruptIT {
    /** The exit code of a program that was ended by SIGINT. */
    private static final int INTERRUPTED = 130;

    /** The program that is interrupted. Its second trial never ends. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
                Sweeps.tuner()
                        .trials(2)
                        .concurrency(1)
                        .display(Display.AUTO)
                        .fit(mobula, "two trials", (config, trial) -> {
                            trial.report(new Epoch(0, config.rate()));
                            if (trial.id().endsWith("1")) Thread.sleep(Long.MAX_VALUE);
                        });
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "env cannot restore signals elsewhere")
    void theBestTrialsArePrintedAndAllAreSaved(@TempDir Path folder) throws Exception {
        Process program = new ProcessBuilder(
                        "env",
                        "--default-signal=INT", // a shell starts background processes with SIGINT ignored
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader printed = program.inputReader()) {
            String line = printed.readLine();
            while (line != null && !line.startsWith("trial-00")) line = printed.readLine();
            ProcessSignals.send("INT", program);
            List<String> last = printed.lines()
                    .dropWhile(text -> !text.startsWith("Interrupted."))
                    .toList();
            assertEquals(INTERRUPTED, program.waitFor(), last::toString);
            assertTrue(last.getFirst().startsWith("Interrupted. two trials: 1/2 ended"), last::toString);
            assertTrue(last.stream().anyMatch(text -> text.startsWith("trial-00    done")), last::toString);
            String[] words = last.getLast().split(" ", -1);
            assertEquals(3, Files.readAllLines(Path.of(words[words.length - 1])).size(), last::toString);
        } finally {
            program.destroyForcibly();
        }
    }
}
