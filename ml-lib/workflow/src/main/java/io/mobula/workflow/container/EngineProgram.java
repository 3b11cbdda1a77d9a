package io.mobula.workflow.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The executable file of an engine. */
record EngineProgram(Path path) {
    /** The limit for requests that download nothing. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    /** @param reason the last line of the error output */
    record Answer(int exitCode, String output, String reason) {
        boolean isSuccess() {
            return exitCode == 0;
        }
    }

    String name() {
        return path.getFileName().toString();
    }

    List<String> words(String... arguments) {
        return Stream.concat(Stream.of(path.toString()), Stream.of(arguments)).toList();
    }

    Answer ask(String... arguments) throws IOException, InterruptedException {
        return run(words(arguments), Optional.of(ANSWER_LIMIT));
    }

    /** Like {@link #ask}, but only the timeout of the step limits it. */
    Answer download(String... arguments) throws IOException, InterruptedException {
        return run(words(arguments), Optional.empty());
    }

    private Answer run(List<String> words, Optional<Duration> limit) throws IOException, InterruptedException {
        try (var group = ProcessGroup.open()) {
            Path output = group.folder().resolve("output");
            Path errors = group.folder().resolve("errors");
            Process process = group.startEngine(
                    new ProcessBuilder(words)
                            .directory(group.folder().toFile())
                            .redirectOutput(output.toFile())
                            .redirectError(errors.toFile()),
                    List.of());
            process.getOutputStream().close();
            if (limit.isPresent() && !process.waitFor(limit.get().toSeconds(), TimeUnit.SECONDS))
                throw new IOException(name() + " did not answer within "
                        + limit.get().toSeconds() + " s. Check as the node's user that it works");
            int exitCode = process.waitFor();
            String reason = text(errors).lines().reduce((_, last) -> last).orElse("exit code " + exitCode);
            return new Answer(exitCode, text(output), PrintableText.of(reason));
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8).strip();
    }
}
