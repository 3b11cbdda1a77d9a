package io.mobula.examples.digits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.tune.Display;
import io.mobula.workflow.Workflows;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the program without a cluster. {@link DemoProcessIT} adds clusters and kills. */
class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void explainsWrongUsageAndExitsWithTwo() {
        assertEquals(2, run("--seed", "none"));
        assertEquals(
                "digits: Invalid value for option '--seed': 'none' is not a long. Try --help.\n",
                err.toString(StandardCharsets.UTF_8));
        assertEquals("", out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void printsHelp() {
        assertEquals(0, run("--help"));
        assertTrue(out.toString(StandardCharsets.UTF_8).startsWith("Usage: digits [options]\n"), this::both);
        assertFalse(out.toString(StandardCharsets.UTF_8).contains("%"), this::both);
    }

    @Test
    @Tag("slow")
    void continuesTheRunOfAnEarlierProgramAndThenDeletesIt() {
        ConnectOptions home = ConnectOptions.strict().withDirectory(folder);
        var params = new Pipeline.Params(Options.DEFAULT_SEED, Options.Size.SMALL.trials);
        double accuracy;
        try (Mobula earlier = Mobula.connect(home)) {
            accuracy = Workflows.on(earlier)
                    .startOnce("k", Pipeline.DIGITS, params)
                    .result()
                    .accuracy();
        }
        assertEquals(0, run("--local", "--small", "--key", "k"), this::both);
        for (String line : List.of(
                "1 tune  Done before this program started",
                "2 train  Done before this program started",
                "deployment no longer exists",
                Text.format("%1$.4f on held-out images, %1$.4f through HTTP", accuracy),
                "load 1, tune 1, train 1, check 1, serve 2")) assertTrue(both().contains(line), this::both);
        try (Mobula later = Mobula.connect(home)) {
            assertEquals(List.of(), Workflows.on(later).list());
        }
    }

    @Test
    void anUntrainedModelFailsTheCheck() {
        assertThrows(
                IllegalStateException.class,
                () -> Pipeline.check(Network.random(16, 1), Digits.load(1).heldOut()));
    }

    private int run(String... arguments) {
        PrintStream screen = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        return Main.run(
                List.of(arguments),
                Map.of(CommandLine.CLUSTER_VARIABLE, folder.toString()),
                new Main.Screen(screen, errors, Display.LINES));
    }

    private String both() {
        return out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8);
    }
}
