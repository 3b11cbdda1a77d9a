package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the parts of the tutorials that kill a program or need a cluster, command by command. */
@Tag("drill")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("slow")
class TutorialsProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(500);

    @TempDir
    Path folder;

    @Test
    void aKilledSweepEndsWithTheSameWinner() throws Exception {
        Page page = tutorial("sweep-that-survives");
        try (var terminal = Terminal.withBuild(folder)) {
            terminal.copyTutorials();
            follow(terminal, page.from("Run it").firstSection());
            follow(terminal, page.from("Interrupt it").firstSection());
        }
    }

    @Test
    void allTutorialsWorkOnOneCluster() throws Exception {
        Duration untilNight = Duration.between(LocalTime.now(ZoneId.of("Europe/Berlin")), LocalTime.of(2, 31));
        assumeTrue(
                untilNight.isNegative() || untilNight.toMinutes() > 10,
                "The trigger of the last tutorial would start a run that its page does not show");
        Page first = Page.read("docs/guides/scale.md");
        try (var terminal = Terminal.withBuild(folder)) {
            terminal.copyTutorials();
            terminal.save("Primes.java", first.blocks("java").get(1));
            try {
                String printed =
                        terminal.run(first.from("Start a cluster").commands().getFirst());
                Matcher address =
                        Pattern.compile("export MOBULA_ADDRESS=(\\S+)").matcher(printed);
                assertTrue(address.find(), printed);
                terminal.set("MOBULA_ADDRESS", address.group(1));

                follow(terminal, first.from("Run it on the cluster").firstSection());
                follow(terminal, first.from("Look around").firstSection());
                follow(terminal, tutorial("sweep-that-survives").from("Let the cluster finish it"));
                follow(terminal, tutorial("model-in-service").from("Keep it running"));
                Page nightly = tutorial("nightly-pipeline");
                terminal.run(nightly.commands().getFirst()); // copies the data
                follow(terminal, nightly.from("Schedule it"));
            } finally {
                follow(terminal, first.from("Stop the cluster"));
            }
        }
    }

    private static Page tutorial(String name) throws Exception {
        return Page.read("docs/tutorials/" + name + ".md");
    }

    private static void follow(Terminal terminal, Page part) throws Exception {
        List<Command> commands = part.commands();
        assertFalse(commands.isEmpty(), part::text);
        for (Command command : commands) {
            if (command.isInterrupted()) {
                terminal.runUntilShown(command).destroyForcibly().waitFor();
            } else {
                if (command.line().startsWith("./mobula runs show")) repeatUntilShown(terminal, command);
                terminal.run(command);
            }
        }
    }

    /** A reader repeats a command that shows a run until the run has ended. */
    private static void repeatUntilShown(Terminal terminal, Command command) throws Exception {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!terminal.shows(command) && System.nanoTime() < endNanos) Thread.sleep(PAUSE);
    }
}
