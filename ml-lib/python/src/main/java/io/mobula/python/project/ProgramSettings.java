package io.mobula.python.project;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The settings that a Python program has sent with its code, in a file of the project. {@code mobula._libraries.named}
 * writes {@code env} and {@code secrets}. Stored work may also have the others.
 *
 * @param interpreter the program's own, if the cluster is on its machine
 * @param env the variables that the program has named
 * @param secrets the name of the secret for each variable
 * @param unset the variables that the cluster has from another program
 * @param logLevel the level of Python's root logger; 0 if the program has not lowered it
 */
public record ProgramSettings(
        Optional<String> interpreter,
        Map<String, String> env,
        Map<String, String> secrets,
        List<String> unset,
        int logLevel) {
    public static final ProgramSettings NONE = new ProgramSettings(Optional.empty(), Map.of(), Map.of(), List.of(), 0);

    static final String FILE = ".mobula-program.json";

    /** @param file null if the project has none */
    static ProgramSettings read(Archive.@Nullable File file) {
        if (file == null) return NONE;
        JsonNode json = JsonMapper.shared().readTree(file.bytes());
        return new ProgramSettings(
                json.optional("interpreter").map(JsonNode::asString),
                texts(json.path("env")),
                texts(json.path("secrets")),
                json.path("unset").valueStream().map(JsonNode::asString).toList(),
                json.path("logLevel").asInt(0));
    }

    private static Map<String, String> texts(JsonNode object) {
        return object.propertyStream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, field -> field.getValue().asString()));
    }
}
