package io.mobula.controlapi.openapi;

import io.mobula.controlapi.operation.ApiJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The OpenAPI document of the server, merged from its parts. */
public final class ApiDocument {
    private static final List<String> PARTS = List.of(
            "common",
            "access",
            "projects",
            "cluster",
            "runs",
            "workflows",
            "pipelines",
            "definitions",
            "assets",
            "triggers",
            "sweeps",
            "serving",
            "keys",
            "secrets",
            "history",
            "ray");
    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");
    private static final String PROBLEM = "#/components/responses/Problem";

    private final ObjectNode json;
    private final List<Operation> operations;
    private final Schemas schemas;

    /** Reads the product's document at its first use. */
    private static final class Product {
        static final ApiDocument DOCUMENT =
                of(PARTS.stream().map(ApiDocument::part).toList());
    }

    private ApiDocument(ObjectNode json) {
        this.json = json;
        this.schemas = new Schemas(json);
        var found = new ArrayList<Operation>();
        var ids = new HashSet<String>();
        for (var path : json.path("paths").properties())
            for (var method : path.getValue().properties()) {
                if (!METHODS.contains(method.getKey())) continue;
                Operation operation = Operation.read(path.getKey(), method.getKey(), path.getValue(), schemas);
                if (!ids.add(operation.id())) throw definedTwice("The operation " + operation.id());
                addCommonParts((ObjectNode) method.getValue(), operation);
                found.add(operation);
            }
        this.operations = List.copyOf(found);
    }

    public static ApiDocument ofProduct() {
        return Product.DOCUMENT;
    }

    /**
     * Merges the parts. The first one provides the general information.
     *
     * @throws IllegalStateException if a name is defined twice, a reference leads nowhere, or an operation has no role
     */
    public static ApiDocument of(List<JsonNode> parts) {
        ObjectNode merged = (ObjectNode) parts.getFirst().deepCopy();
        for (JsonNode part : parts.subList(1, parts.size())) add(part.deepCopy(), merged);
        for (JsonNode holder : merged.findParents("$ref")) {
            String target = holder.get("$ref").asString();
            String local = target.substring(Math.max(0, target.indexOf('#')));
            if (!local.startsWith("#/") || merged.at(local.substring(1)).isMissingNode())
                throw new IllegalStateException("The OpenAPI document refers to " + target + ", which does not exist");
            ((ObjectNode) holder).put("$ref", local);
        }
        return new ApiDocument(merged);
    }

    /** Reads one of the product's parts, such as {@code common}. */
    public static JsonNode part(String name) {
        try (InputStream yaml = ApiDocument.class.getResourceAsStream(name + ".yaml")) {
            return YAMLMapper.shared().readTree(Objects.requireNonNull(yaml, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(JsonNode part, ObjectNode merged) {
        for (JsonNode tag : part.path("tags"))
            if (merged.path("tags")
                    .valueStream()
                    .noneMatch(known -> Objects.equals(known.get("name"), tag.get("name"))))
                merged.withArrayProperty("tags").add(tag);
        for (String section : List.of("paths", "components"))
            for (var group : part.path(section).properties()) {
                ObjectNode into = merged.withObjectProperty(section).withObjectProperty(group.getKey());
                for (var entry : group.getValue().properties())
                    if (into.putIfAbsent(entry.getKey(), entry.getValue()) != null)
                        throw definedTwice(entry.getKey() + " in " + group.getKey());
            }
    }

    private static IllegalStateException definedTwice(String what) {
        return new IllegalStateException(what + " is defined twice in the OpenAPI document");
    }

    /** Adds the errors that the server can answer for any operation, and marks operations that need no token. */
    private void addCommonParts(ObjectNode written, Operation operation) {
        ObjectNode responses = written.withObjectProperty("responses");
        var problem = (ObjectNode) json.at(PROBLEM.substring(1)).get("content");
        for (var response : responses.properties())
            if (response.getKey().matches("[45]..") && !response.getValue().has("$ref"))
                ((ObjectNode) response.getValue()).withObjectProperty("content").setAll(problem);
        for (String range : List.of("4XX", "5XX"))
            responses.putIfAbsent(range, ApiJson.MAPPER.valueToTree(Map.of("$ref", PROBLEM)));
        if (operation.role().isEmpty()) written.putArray("security");
    }

    /** The merged document. Callers must not change it. */
    public JsonNode json() {
        return json;
    }

    public List<Operation> operations() {
        return operations;
    }

    public Schemas schemas() {
        return schemas;
    }
}
