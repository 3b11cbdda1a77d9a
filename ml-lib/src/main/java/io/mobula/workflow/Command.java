package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Secret;
import io.mobula.api.Task;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.host.ByteTail;
import io.mobula.run.host.CommandWatchdog;
import io.mobula.run.log.StepPaths;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A body that runs a program, written in any language, in a new folder that is deleted afterwards. No shell reads the
 * words, so each is one argument whatever it contains.
 *
 * {@snippet :
 * var count = w.task("count", Command.of("wc", "-l", "/data/sales.csv"));
 * var chart = w.task("chart", () -> Command.of("python3", "plot.py").file("plot.py", script.get()).output("chart.png").call());
 * }
 *
 * <p>The program's output appears as that of the task while it runs. A cancel or a timeout ends the program and the
 * processes that it has started. So does the end of the JVM, even by {@code kill -9}.
 *
 * <p>Failure: {@link IOException} if the program cannot start, ends with another exit code than 0, or does not write an
 * output file.
 *
 * @param environment variables in addition to those of the node
 * @param files the contents of the files that the program finds in its folder
 * @param outputs the files of its folder that become part of the result
 * @param inputArtifacts the artifacts that the program finds in its folder
 * @param outputArtifacts the files of its folder that become artifacts, and their stores
 */
public record Command(
        List<String> words,
        Map<String, String> environment,
        Map<String, byte[]> files,
        List<String> outputs,
        Map<String, Artifact<?>> inputArtifacts,
        Map<String, ArtifactStore> outputArtifacts)
        implements Task<Command.Result> {
    private static final int MOST_OUTPUT_BYTES = 1 << 20;
    private static final int MOST_ERROR_BYTES = 1_000;
    private static final Duration POLL = Duration.ofMillis(10);

    /**
     * The output of a program that has succeeded.
     *
     * @param text the last MiB of the standard output, read as UTF-8
     */
    public record Result(String text, Map<String, byte[]> files, Map<String, Artifact<byte[]>> artifacts) {}

    public Command {
        if (words.isEmpty()) throw new IllegalArgumentException("A command needs at least the name of a program");
        words = List.copyOf(words);
        words.forEach(word -> ForgottenCalls.checkText("A word of the command", word));
        environment.values().forEach(value -> ForgottenCalls.checkText("A variable of the command", value));
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        outputs = List.copyOf(outputs);
        inputArtifacts = Collections.unmodifiableMap(new TreeMap<>(inputArtifacts));
        outputArtifacts = Collections.unmodifiableMap(new TreeMap<>(outputArtifacts));
        for (var names : List.of(files.keySet(), outputs, inputArtifacts.keySet(), outputArtifacts.keySet()))
            names.forEach(Command::checkInFolder);
        for (String name : outputArtifacts.keySet()) StepPaths.checkName(artifactName(name));
    }

    public static Command of(String... words) {
        return new Command(List.of(words), Map.of(), Map.of(), List.of(), Map.of(), Map.of());
    }

    public Command environment(String name, String value) {
        var all = new HashMap<>(environment);
        all.put(name, value);
        return new Command(words, all, files, outputs, inputArtifacts, outputArtifacts);
    }

    /** Puts a file into the program's folder. */
    public Command file(String name, byte[] contents) {
        var all = new HashMap<>(files);
        all.put(name, contents);
        return new Command(words, environment, all, outputs, inputArtifacts, outputArtifacts);
    }

    public Command file(String name, String text) {
        ForgottenCalls.checkText("A file of the command", text);
        return file(name, text.getBytes(UTF_8));
    }

    /** Puts a copy of an artifact into the program's folder. */
    public Command file(String name, Artifact<?> artifact) {
        var all = new HashMap<>(inputArtifacts);
        all.put(name, artifact);
        return new Command(words, environment, files, outputs, all, outputArtifacts);
    }

    /** Reads this file of the program's folder into the result. */
    public Command output(String name) {
        return new Command(
                words,
                environment,
                files,
                Stream.concat(outputs.stream(), Stream.of(name)).toList(),
                inputArtifacts,
                outputArtifacts);
    }

    /** Saves this file of the program's folder as an artifact. The file may have any size. */
    public Command output(String name, ArtifactStore store) {
        var all = new HashMap<>(outputArtifacts);
        all.put(name, store);
        return new Command(words, environment, files, outputs, inputArtifacts, all);
    }

    /**
     * This command with further variables, whose values are {@linkplain Secret secrets}. They are read in each attempt,
     * and masked in the program's output and in {@link Result#text}, but not in its files.
     *
     * @param variables the name of the secret for each variable
     */
    public Task<Result> withSecrets(Map<String, String> variables) {
        return new WithSecrets(this, new TreeMap<>(variables));
    }

    record WithSecrets(Command command, Map<String, String> secrets) implements Task<Result> {
        @Override
        public Result call() throws IOException, InterruptedException {
            return command.run(secrets);
        }

        @Override
        public String toString() {
            return command.toString();
        }
    }

    /** Leaves out the arguments and the environment, which may contain secrets. */
    @Override
    public String toString() {
        return "command " + words.getFirst();
    }

    @Override
    public Result call() throws IOException, InterruptedException {
        return run(Map.of());
    }

    private Result run(Map<String, String> secrets) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("mobula-command");
        try (var watchdog = CommandWatchdog.start(folder)) {
            for (var file : files.entrySet()) Files.write(inputFile(folder, file.getKey()), file.getValue());
            for (var input : inputArtifacts.entrySet()) input.getValue().copyTo(inputFile(folder, input.getKey()));
            String text = runIn(folder, watchdog, secrets);
            watchdog.programEnded();
            var written = new TreeMap<String, byte[]>();
            for (String name : outputs) written.put(name, Files.readAllBytes(outputFile(folder, name)));
            var saved = new TreeMap<String, Artifact<byte[]>>();
            for (var output : outputArtifacts.entrySet()) {
                String name = output.getKey();
                saved.put(name, output.getValue().saveFile(artifactName(name), outputFile(folder, name)));
            }
            return new Result(text, written, saved);
        } finally {
            try (Stream<Path> all = Files.walk(folder)) {
                all.sorted(Comparator.reverseOrder())
                        .forEach(path -> path.toFile().delete());
            }
        }
    }

    private static Path inputFile(Path folder, String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return folder.resolve(name);
    }

    private Path outputFile(Path folder, String name) throws IOException {
        if (!Files.isRegularFile(folder.resolve(name)))
            throw new IOException(words.getFirst() + " did not write its output file " + name);
        return folder.resolve(name);
    }

    private static String artifactName(String file) {
        return Path.of(file).normalize().getFileName().toString();
    }

    /** Reads both pipes on this thread without blocking, so that the output belongs to the task and an interrupt works. */
    private String runIn(Path folder, CommandWatchdog watchdog, Map<String, String> secrets)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(words).directory(folder.toFile());
        StepContext.find()
                .ifPresent(step -> builder.environment().put("MOBULA_IDEMPOTENCY_KEY", step.idempotencyKey()));
        builder.environment().putAll(environment);
        var used = new UsedSecrets();
        secrets.forEach((name, secret) -> builder.environment().put(name, used.read(secret)));
        Process process = start(builder);
        try (InputStream output = process.getInputStream();
                InputStream errors = process.getErrorStream()) {
            watchdog.watch(process);
            process.getOutputStream().close();
            var outputTail = new ByteTail(MOST_OUTPUT_BYTES);
            var errorTail = new ByteTail(MOST_ERROR_BYTES);
            var maskedOutput = new MaskedStream(new Shown(System.out, outputTail), used::mask);
            var maskedErrors = new MaskedStream(new Shown(System.err, errorTail));
            for (boolean more = true; more; ) {
                if (Thread.interrupted()) throw new InterruptedException();
                boolean alive = process.isAlive();
                int copied = copy(output, maskedOutput) + copy(errors, maskedErrors);
                if (copied == 0 && alive) process.waitFor(POLL);
                more = alive || copied > 0;
            }
            maskedOutput.close();
            maskedErrors.close();
            if (process.exitValue() != 0)
                throw new IOException((words.getFirst() + " ended with exit code " + process.exitValue() + ". "
                                        + new String(errorTail.toBytes(), UTF_8))
                                .strip()
                        + missingFileHint(builder.directory()));
            return new String(outputTail.toBytes(), UTF_8);
        } finally {
            CommandWatchdog.end(process);
        }
    }

    private Process start(ProcessBuilder builder) throws IOException {
        try {
            return builder.start();
        } catch (IOException failure) {
            String remedy = words.getFirst().contains(" ")
                    ? "No shell reads the words: give each argument as a word of its own, or use Command.of(\"sh\", \"-c\", line)"
                    : "The command runs in a new folder: name a program on the node's PATH, or give an absolute path";
            throw new IOException(String.valueOf(failure.getMessage()).strip() + ". " + remedy, failure);
        }
    }

    /** A hint if an argument names a file that is in this process's working folder, but not in the command's. */
    private String missingFileHint(File folder) {
        return words.stream()
                .skip(1)
                .filter(word -> !new File(word).isAbsolute() && new File(word).isFile())
                .filter(word -> !new File(folder, word).exists())
                .findFirst()
                .map(word -> "\nThe command runs in a new folder, which has no " + word
                        + ". Add it with file(name, contents), or give an absolute path")
                .orElse("");
    }

    private static int copy(InputStream pipe, OutputStream target) throws IOException {
        byte[] bytes = pipe.readNBytes(pipe.available());
        if (bytes.length > 0) target.write(bytes);
        return bytes.length;
    }

    /** Prints the program's output, and keeps its end. */
    private static final class Shown extends OutputStream {
        private final PrintStream shown;
        private final ByteTail tail;

        Shown(PrintStream shown, ByteTail tail) {
            this.shown = shown;
            this.tail = tail;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            shown.write(bytes, offset, length);
            tail.write(bytes, offset, length);
        }
    }

    private static void checkInFolder(String name) {
        Path path = Path.of(name).normalize();
        if (path.isAbsolute() || path.startsWith("..") || path.toString().isEmpty())
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(name) + "' is not a file within the command's folder: give a relative path");
    }
}
