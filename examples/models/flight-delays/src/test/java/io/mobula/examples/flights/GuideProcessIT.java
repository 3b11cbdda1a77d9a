package io.mobula.examples.flights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.data.DataTable;
import io.mobula.serve.Serve;
import io.mobula.xgboost.Predictor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of {@code docs/guides/table-to-model.md} that follow the program, with invented flights. */
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GuideProcessIT {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    private static final Map<String, Object> ASKED_FLIGHT =
            Map.of("origin", "ORD", "destination", "LGA", "distance", 733, "hour", 18, "weekday", 5);

    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    Path folder;

    @Test
    void aClusterServesThePredictionOfTheSavedModel() throws Exception {
        float prediction = runProgram().predict(ASKED_FLIGHT)[0];
        assertTrue(prediction > 0.5, "An evening flight from ORD is late");

        String page = Files.readString(ROOT.resolve("docs/guides/table-to-model.md"));
        Files.createSymbolicLink(folder.resolve("mobula"), ROOT.resolve("mobula"));
        Files.writeString(
                folder.resolve("delays.yaml"),
                find("(?s)```yaml\n(.*?)```", page).replace("8000", "0"));
        variables.put("MOBULA_DIR", folder.resolve("home").toString());
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("no_proxy", "127.0.0.1");

        typeBlockAfter("The model stays", page);
        try {
            variables.put("MOBULA_ADDRESS", find("MOBULA_ADDRESS=(\\S+)", run("./mobula cluster up --nodes 1")));
            String port = find("Listener \\S+:(\\d+)", typeBlockAfter("## Serve it without the program", page));
            assertEquals(
                    "{\"prediction\":" + prediction + "}",
                    run(find("\\$ (curl .*)", page).replace("8000", port)));
            assertEquals("Removed delays.", run(find("At the end, run `(.*?)`", page)));
        } finally {
            run("./mobula cluster down");
        }
    }

    private Predictor runProgram() throws IOException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
                Serve serve = Serve.on(mobula).http(0)) {
            String file = folder.resolve("flights").toString();
            DataTable.of(MainTest.flights()).writeParquet(mobula, file);
            Main.run(mobula, serve, file, folder.resolve("target/delays"));
        }
        return Predictor.load(folder.resolve("target/delays/model"));
    }

    /** Checks that each command of a block prints the lines that the page shows. Returns the output of the last one. */
    private String typeBlockAfter(String text, String page) throws IOException, InterruptedException {
        String printed = "";
        for (String command :
                find("(?s)" + text + ".*?```console\n\\$ (.*?)```", page).split("\n\\$ ", -1)) {
            List<String> lines = command.lines()
                    .map(String::strip)
                    .filter(line -> !line.equals("…"))
                    .toList();
            printed = run(lines.getFirst());
            for (String shown : lines.subList(1, lines.size()))
                assertTrue(printed.contains(shown.replace("8000", "")), command + "\nIt has printed:\n" + printed);
        }
        return printed;
    }

    private String run(String command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", ".txt");
        var builder = new ProcessBuilder("bash", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            assertEquals(0, process.waitFor(), command + "\n" + Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output).strip();
    }

    /** Returns the first group of the pattern. */
    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), () -> pattern + " is not in:\n" + text);
        return found.group(1);
    }
}
