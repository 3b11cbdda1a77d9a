package io.mobula.notification.lineage;

import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks events against the JSON schemas that the OpenLineage project publishes. It downloads nothing. */
final class PublishedSchemas {
    private final Map<String, String> byAddress = new HashMap<>();
    private final SchemaRegistry registry;

    /** Reads all schemas in a copy of that project's folder {@code spec}. */
    PublishedSchemas(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".json")).toList()) {
                String text = Files.readString(file);
                byAddress.put(JsonMapper.shared().readTree(text).path("$id").asString(), text);
            }
        }
        var settings =
                SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build();
        registry = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12,
                builder -> builder.schemaRegistryConfig(settings).schemas(byAddress));
    }

    /** Describes how an event and its facets differ from the schemas that they name. */
    List<String> violations(JsonNode event) {
        var found = new ArrayList<>(violations(event, "schemaURL"));
        for (JsonNode facet : event.findParents("_schemaURL")) found.addAll(violations(facet, "_schemaURL"));
        return found;
    }

    private List<String> violations(JsonNode value, String field) {
        String address = value.path(field).asString();
        if (!byAddress.containsKey(address.replaceFirst("#.*", ""))) return List.of("No such schema: " + address);
        return registry.getSchema(SchemaLocation.of(address)).validate(value).stream()
                .map(error -> address + ": " + error)
                .toList();
    }
}
