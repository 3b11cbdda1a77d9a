package io.mobula.examples.pages;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIf;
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
    @DisabledIf(value = "nightIsNear", disabledReason = "The trigger would start a run that the page does not show")
    void aFailedNightIsRepaired(Language language) throws Exception {
        followToTheEnd(Guide.PIPELINE, language);
    }

    static boolean nightIsNear() {
        Duration untilNight = Duration.between(LocalTime.now(ZoneId.of("Europe/Berlin")), LocalTime.of(2, 31));
        return !untilNight.isNegative() && untilNight.toMinutes() <= 10;
    }

    /** Types all commands that a guide has for one language. The guide starts and stops its own cluster. */
    private void followToTheEnd(Guide guide, Language language) throws Exception {
        try (var terminal = Terminal.withBuild(folder)) {
            prepare(terminal, guide);
            try {
                String printed = "";
                for (Command command : guide.commands(language)) printed = type(terminal, command, printed);
            } finally {
                terminal.shows(command("./mobula cluster down")); // in case a command has failed
            }
        }
    }

    private static void prepare(Terminal terminal, Guide guide) throws Exception {
        guide.copyTo(terminal);
        terminal.set(
                "PYTHONPATH", Page.ROOT.resolve("ml-lib/python/src/main/python").toString());
        terminal.set("PYTHONDONTWRITEBYTECODE", "1");
    }

    private static void useCluster(Terminal terminal, String printedAtStart) {
        terminal.set("MOBULA_ADDRESS", find("export MOBULA_ADDRESS=(\\S+)", printedAtStart));
    }

    /** Returns the first group of the pattern. */
    private static String find(String pattern, String printed) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        assertTrue(found.find(), printed);
        return found.group(1);
    }

    private static Command command(String line, String... output) {
        return new Command(line, List.of(output));
    }

    /** Returns the output of the command. An {@code export} takes its address from the output before it. */
    private static String type(Terminal terminal, Command command, String before) throws Exception {
        String line = command.line();
        if (line.startsWith("export MOBULA_ADDRESS=")) {
            useCluster(terminal, before);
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
                useCluster(terminal, printed);

                follow(terminal, page.from("Run it on the cluster").firstSection());
                follow(terminal, page.from("Look around").firstSection());
            } finally {
                follow(terminal, page.from("Stop the cluster"));
            }
        }
    }

    @Test
    void aReaderOfPythonFollowsTheErrorsAndPromotesACanary() throws Exception {
        String deploy = "python3 docs/guides/rents/rents.py ";
        String ask = "curl -s 127.0.0.1:8000/rent --json ";
        try (var terminal = Terminal.withBuild(folder)) {
            prepare(terminal, Guide.SERVE);
            try {
                useCluster(terminal, terminal.run(command("./mobula cluster up --nodes 1")));
                terminal.save("docs/guides/rents/.gitignore", "2025.csv");
                terminal.run(command(deploy + "2025"));
                String failure = terminal.run(command(ask + "'{\"area\": 1e308}'"));

                terminal.run(command(deploy + "2026 canary"));
                terminal.run(command("python3 -c 'import mobula; mobula.connect().deployment(\"rents\").promote()'"));
                terminal.run(command(ask + "'{\"area\": 85}'", "{\"rent\":1170,\"year\":2026}"));

                // The promotion has ended the replica that failed.
                terminal.run(command(
                        "./" + find("`(.+)`", failure),
                        "…" + find("(error id \\w+)", failure),
                        "…rents.py…in estimate"));
            } finally {
                terminal.shows(command("./mobula cluster down"));
            }
        }
    }

    @Test
    void theCommandsExplainAStuckProgram() throws Exception {
        String program = "docs/guides/stuck/Stuck.java";
        var commands = Page.read("docs/guides/debugging.md").from("Find the output").commands().stream()
                .map(GuidesProcessIT::withoutFigures)
                .collect(Collectors.partitioningBy(command -> command.line().endsWith(program)));
        try (var terminal = Terminal.withBuild(folder)) {
            terminal.save(program, Files.readString(Page.ROOT.resolve(program)));
            try {
                useCluster(terminal, terminal.run(command("./mobula cluster up --nodes 1 --cpus 2")));
                terminal.runUntilShown(commands.get(true).getFirst());
                for (Command command : commands.get(false)) {
                    repeatUntilShown(terminal, command);
                    terminal.run(command);
                }
            } finally {
                terminal.shows(command("./mobula cluster down"));
            }
        }
    }

    /** Lets any text stand for the times, ids, sizes and counts that differ from run to run. */
    private static Command withoutFigures(Command command) {
        String figures =
                "[\\d-]{10}|\\d\\d:\\d\\d:[\\d.]+|driver-\\d+|\\b\\p{XDigit}{8}\\b|[\\d.]+( [MG]iB|ms|m|s)\\b|\\d+(?= spans)";
        return new Command(
                command.line(),
                command.output().stream()
                        .map(line -> line.replaceAll(figures, "…"))
                        .toList());
    }

    private static void follow(Terminal terminal, Page part) throws Exception {
        List<Command> commands = part.commands();
        assertFalse(commands.isEmpty(), part::text);
        for (Command command : commands) terminal.run(command);
    }

    /** A reader repeats a command that shows running work until the work has come as far as on the page. */
    private static void repeatUntilShown(Terminal terminal, Command command) throws Exception {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (!terminal.shows(command) && System.nanoTime() < endNanos) Thread.sleep(PAUSE);
    }
}
