package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.examples.pages.Guide.Language;
import java.nio.file.Files;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the parts of the guides that kill a program or need a cluster, command by command. */
@Tag("drill")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("slow")
class GuidesProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(500);

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void anInterruptedSweepEndsWithTheSameWinner(Language language) throws Exception {
        followToTheEnd(Guide.SWEEP, language);
        assertTrue(Files.size(folder.resolve(language == Language.JAVA ? "best.bin" : "best.pkl")) > 0);
    }

    @ParameterizedTest
    @EnumSource
    void aCanaryIsPromotedAndTakenBack(Language language) throws Exception {
        followToTheEnd(Guide.SERVE, language);
    }

    @ParameterizedTest
    @EnumSource
    void aFailedNightIsRepaired(Language language) throws Exception {
        Duration untilNight = Duration.between(LocalTime.now(ZoneId.of("Europe/Berlin")), LocalTime.of(2, 31));
        assumeTrue(
                untilNight.isNegative() || untilNight.toMinutes() > 10,
                "The trigger would start a run that the page does not show");
        followToTheEnd(Guide.PIPELINE, language);
    }

    /** Types all commands that a guide has for one language. The guide starts and stops its own cluster. */
    private void followToTheEnd(Guide guide, Language language) throws Exception {
        try (var terminal = Terminal.withBuild(folder)) {
            guide.copyTo(terminal);
            terminal.set(
                    "PYTHONPATH",
                    Page.ROOT.resolve("ml-lib/python/src/main/python").toString());
            terminal.set("PYTHONDONTWRITEBYTECODE", "1");
            try {
                String printed = "";
                for (Command command : guide.commands(language)) printed = type(terminal, command, printed);
            } finally {
                terminal.shows(new Command("./mobula cluster down", List.of())); // in case a command has failed
            }
        }
    }

    /** Returns the output of the command. An {@code export} takes its address from the output before it. */
    private static String type(Terminal terminal, Command command, String before) throws Exception {
        String line = command.line();
        if (line.startsWith("export MOBULA_ADDRESS=")) {
            Matcher address = Pattern.compile("export MOBULA_ADDRESS=(\\S+)").matcher(before);
            assertTrue(address.find(), before);
            terminal.set("MOBULA_ADDRESS", address.group(1));
        } else if (line.equals("unset MOBULA_ADDRESS")) {
            terminal.unset("MOBULA_ADDRESS");
        } else if (command.isInterrupted()) {
            terminal.runUntilShown(command).destroyForcibly().waitFor();
        } else {
            if (line.startsWith("./mobula runs show") || line.startsWith("cat ")) repeatUntilShown(terminal, command);
            return terminal.run(command);
        }
        return "";
    }

    @Test
    void theScaledProgramRunsOnThreeNodes() throws Exception {
        Page page = Page.read("docs/guides/scale.md");
        try (var terminal = Terminal.withBuild(folder)) {
            terminal.save("Primes.java", page.blocks("java").get(1));
            try {
                String printed =
                        terminal.run(page.from("Start a cluster").commands().getFirst());
                Matcher address =
                        Pattern.compile("export MOBULA_ADDRESS=(\\S+)").matcher(printed);
                assertTrue(address.find(), printed);
                terminal.set("MOBULA_ADDRESS", address.group(1));

                follow(terminal, page.from("Run it on the cluster").firstSection());
                follow(terminal, page.from("Look around").firstSection());
            } finally {
                follow(terminal, page.from("Stop the cluster"));
            }
        }
    }

    private static void follow(Terminal terminal, Page part) throws Exception {
        List<Command> commands = part.commands();
        assertFalse(commands.isEmpty(), part::text);
        for (Command command : commands) terminal.run(command);
    }

    /** A reader repeats a command that shows a run until the run has ended. */
    private static void repeatUntilShown(Terminal terminal, Command command) throws Exception {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!terminal.shows(command) && System.nanoTime() < endNanos) Thread.sleep(PAUSE);
    }
}
