package io.mobula.examples.xgboost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.xgboost.Model;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    @TempDir
    private Path folder;

    @Test
    void findsAGoodModelInOneJvm() throws IOException {
        runAndCheck(ConnectOptions.strict());
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.product", matches = ".+")
    void findsAGoodModelOnTwoNodes() throws Exception {
        Path dir = folder.resolve("cluster");
        String java = ProcessHandle.current().info().command().orElseThrow();
        String up = "io.mobula.cli.Main cluster up --foreground --until-stdin-ends --nodes 2 --cpus 1 --set api.port=0";
        List<String> command = Stream.of(
                        List.of(java, "-cp", System.getProperty("tests.product")),
                        List.of(up.split(" ", -1)),
                        List.of("--dir", dir.toString()))
                .flatMap(List::stream)
                .toList();
        Process cluster = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String export = cluster.inputReader()
                    .lines()
                    .dropWhile(line -> !line.contains("MOBULA_ADDRESS="))
                    .findFirst()
                    .orElseThrow();
            runAndCheck(ConnectOptions.to(export.replaceFirst(".*=", "")).withDirectory(dir));
        } finally {
            cluster.getOutputStream().close();
            cluster.waitFor(1, TimeUnit.MINUTES);
        }
    }

    private void runAndCheck(ConnectOptions options) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (Mobula mobula = Mobula.connect(options)) {
            Main.run(mobula, folder, new PrintStream(bytes, true, StandardCharsets.UTF_8));
        }
        String printed = bytes.toString(StandardCharsets.UTF_8);
        Matcher score = Pattern.compile("reads (\\d+) of 359").matcher(printed);
        assertTrue(score.find() && Integer.parseInt(score.group(1)) >= 335, printed);
        assertTrue(printed.matches("(?s).*\n  minChildWeight +\\d+%.*"), printed);
        assertTrue(Files.readString(folder.resolve("report.html")).contains("trial-59"));
        Model saved = Model.of(Files.readAllBytes(folder.resolve("model.ubj")));
        assertEquals(0, saved.predict(Digits.read())[0][0], "the first image shows a zero");
    }
}
