package io.mobula.workflow.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The executable file of an engine. */
record EngineProgram(Path path) {
    /** The limit for requests that download nothing. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    record Answer(int exitCode, String output, String errors) {
        private static final int MAX_SHOWN_LINES = 3;

        boolean isSuccess() {
            return exitCode == 0;
        }

        /** The last line of the error output. */
        String reason() {
            return lastErrors(1);
        }

        /** Returns the output, or throws if the call with this title has failed. */
        @CanIgnoreReturnValue
        String require(String title) throws IOException {
            if (isSuccess()) return output;
            throw new IOException(title + " has failed: " + lastErrors(MAX_SHOWN_LINES));
        }

        private String lastErrors(int count) {
            List<String> lines = errors.lines().toList();
            if (lines.isEmpty()) return "exit code " + exitCode;
            return PrintableText.of(String.join("; ", lines.subList(Math.max(0, lines.size() - count), lines.size())));
        }
    }

    String name() {
        return path.getFileName().toString();
    }

    List<String> words(String... arguments) {
        return Stream.concat(Stream.of(path.toString()), Stream.of(arguments)).toList();
    }

    Answer ask(String... arguments) throws IOException, InterruptedException {
        return run(words(arguments), Optional.of(ANSWER_LIMIT), UnaryOperator.identity());
    }

    /** Like {@link #ask}, but only the timeout of the step limits it. */
    Answer download(String... arguments) throws IOException, InterruptedException {
        return transfer(UnaryOperator.identity(), arguments);
    }

    /** Like {@link #download}, with the input or the output in a file. */
    Answer transfer(UnaryOperator<ProcessBuilder> redirects, String... arguments)
            throws IOException, InterruptedException {
        return run(words(arguments), Optional.empty(), redirects);
    }

    static JsonNode json(String output) throws IOException {
        try {
            return JsonMapper.shared().readTree(output);
        } catch (JacksonException broken) {
            throw new IOException(
                    "The answer of the container engine is no JSON: " + broken.getOriginalMessage(), broken);
        }
    }

    private Answer run(List<String> words, Optional<Duration> limit, UnaryOperator<ProcessBuilder> redirects)
            throws IOException, InterruptedException {
        try (var group = ProcessGroup.open()) {
            Path output = Files.createFile(group.folder().resolve("output"));
            Path errors = group.folder().resolve("errors");
            Process process = group.startEngine(
                    redirects.apply(new ProcessBuilder(words)
                            .directory(group.folder().toFile())
                            .redirectOutput(output.toFile())
                            .redirectError(errors.toFile())),
                    List.of());
            process.getOutputStream().close();
            if (limit.isPresent() && !process.waitFor(limit.get().toSeconds(), TimeUnit.SECONDS))
                throw new IOException(name() + " did not answer within "
                        + limit.get().toSeconds() + " s. Check as the node's user that it works");
            int exitCode = process.waitFor();
            return new Answer(exitCode, text(output), text(errors));
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8).strip();
    }
}
