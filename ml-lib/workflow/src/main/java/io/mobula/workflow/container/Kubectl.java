package io.mobula.workflow.container;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Requests to Kubernetes. Thread safety: any thread.
 *
 * @param namespace empty for kubectl's current one
 */
record Kubectl(EngineProgram program, Optional<String> namespace) {
    /** A call that runs until it is closed, or until this JVM dies. */
    record Follower(ProcessGroup group, Process process) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            try {
                group.close();
            } finally {
                process.destroy(); // closes its pipes
            }
        }
    }

    /** @param object a kind and a name, such as {@code pod/a} */
    Optional<JsonNode> find(String object) throws IOException, InterruptedException {
        String json = ask(List.of("get", object, "--ignore-not-found", "--output=json"));
        return json.isEmpty() ? Optional.empty() : Optional.of(EngineProgram.json(json));
    }

    /** Returns the uid of the new object. */
    String create(JsonNode object) throws IOException, InterruptedException {
        try (var scratch = ProcessGroup.open()) {
            Path file = Files.writeString(scratch.folder().resolve("object.json"), object.toString());
            // The server checks the object. For its own check, kubectl would download all schemas.
            return ask(
                    List.of("create", "--filename=" + file, "--validate=false", "--output=jsonpath={.metadata.uid}"));
        }
    }

    /** Returns the output. */
    @CanIgnoreReturnValue
    String ask(List<String> arguments) throws IOException, InterruptedException {
        return program.ask(inNamespace(arguments)).require("kubectl " + arguments.getFirst());
    }

    /** Like {@link #ask}, for any amount of data. */
    void transfer(List<String> arguments, UnaryOperator<ProcessBuilder> redirects)
            throws IOException, InterruptedException {
        program.transfer(redirects, inNamespace(arguments)).require("kubectl " + arguments.getFirst());
    }

    Follower follow(List<String> arguments, Redirect output) throws IOException, InterruptedException {
        var group = ProcessGroup.open();
        try {
            ProcessBuilder builder = new ProcessBuilder(program.words(inNamespace(arguments)))
                    .directory(group.folder().toFile())
                    .redirectOutput(output)
                    .redirectError(Redirect.DISCARD);
            return new Follower(group, group.startEngine(builder, List.of()));
        } catch (IOException notStarted) {
            group.close();
            throw notStarted;
        }
    }

    private String[] inNamespace(List<String> arguments) {
        return Stream.concat(namespace.stream().map(name -> "--namespace=" + name), arguments.stream())
                .toArray(String[]::new);
    }
}
