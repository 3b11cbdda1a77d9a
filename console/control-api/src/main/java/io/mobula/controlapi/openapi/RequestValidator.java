package io.mobula.controlapi.openapi;

import io.mobula.api.spi.ProjectName;
import io.mobula.controlapi.openapi.Operation.Parameter;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.json.JsonBinder;
import io.mobula.run.log.ShortText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Checks the parameters and the body of a request against its operation. Violations throw an {@link ApiException}. */
public final class RequestValidator {
    public static final String JSON = "application/json";

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonBinder BODIES =
            JsonBinder.of(ApiJson.MAPPER.readerFor(JsonNode.class)).keepingDecimals();
    private static final int MOST_VIOLATIONS_SHOWN = 3;
    private static final int LONGEST_DETAIL = 1_000;

    private final Schemas schemas;

    public RequestValidator(Schemas schemas) {
        this.schemas = schemas;
    }

    public void checkPath(Operation operation, Map<String, String> values) {
        for (Parameter parameter : operation.parameters())
            if (parameter.inPath()) check(parameter, typed(values.get(parameter.name()), parameter.schema()));
    }

    /** The project that a request names. It is needed before the other parameters are checked, to find the caller's role. */
    public static Optional<ProjectName> project(Optional<String> inPath, String rawQuery) {
        var names = new TreeSet<>(parse(rawQuery).getOrDefault("project", List.of()));
        inPath.map(RequestValidator::decode).ifPresent(names::add);
        if (names.size() > 1) throw invalid("The request names several projects: " + String.join(", ", names));
        try {
            return names.stream().findFirst().map(ProjectName::new);
        } catch (IllegalArgumentException noName) {
            throw invalid(String.valueOf(noName.getMessage()));
        }
    }

    /** The values of each declared query parameter, with defaults for absent ones. */
    public Map<String, List<String>> query(Operation operation, String rawQuery) {
        Map<String, List<String>> given = parse(rawQuery);
        var values = new HashMap<String, List<String>>();
        for (Parameter parameter : operation.parameters()) {
            if (parameter.inPath()) continue;
            JsonNode value = value(parameter, given.getOrDefault(parameter.name(), List.of()));
            if (value.isMissingNode()) values.put(parameter.name(), List.of());
            else if (value.isArray())
                values.put(
                        parameter.name(),
                        value.valueStream().map(JsonNode::asString).toList());
            else values.put(parameter.name(), List.of(value.asString()));
        }
        for (String name : given.keySet())
            if (!values.containsKey(name)) throw invalid("The operation has no parameter " + name);
        return values;
    }

    /** Parses and checks a JSON body, and adds the defaults of absent properties. */
    public JsonNode body(Operation operation, byte[] bytes) {
        JsonNode schema = operation.body().path("content").path(JSON).path("schema");
        JsonNode value;
        if (bytes.length == 0) {
            if (operation.body().path("required").asBoolean(false)) throw invalid("The request has no body");
            value = NODES.objectNode();
        } else {
            value = parse(bytes);
            if (!schema.isMissingNode()) refuse("The body", schemas.violations(schema, value));
        }
        schemas.addDefaults(schema, value);
        return value;
    }

    private JsonNode value(Parameter parameter, List<String> texts) {
        if (texts.isEmpty()) {
            if (parameter.required()) throw invalid("The parameter " + parameter.name() + " is missing");
            return schemas.defaultOf(parameter.schema());
        }
        JsonNode items = schemas.resolve(parameter.schema()).path("items");
        if (items.isMissingNode() && texts.size() > 1)
            throw invalid("The parameter " + parameter.name() + " is given more than once");
        JsonNode value = items.isMissingNode() ? queryValue(texts.getFirst(), parameter.schema()) : array(texts, items);
        check(parameter, value);
        return value;
    }

    private ArrayNode array(List<String> texts, JsonNode items) {
        return NODES.arrayNode()
                .addAll(texts.stream().map(text -> queryValue(text, items)).toList());
    }

    /** A constant of an enum may be in either case. Handlers get the document's spelling. */
    private JsonNode queryValue(String text, JsonNode schema) {
        return schemas.resolve(schema)
                .path("enum")
                .valueStream()
                .filter(constant -> constant.isString() && constant.asString().equalsIgnoreCase(text))
                .findFirst()
                .orElseGet(() -> typed(text, schema));
    }

    /** Reads the text as the schema's type. Text that is not of that type stays a string, which the schema refuses. */
    private JsonNode typed(String text, JsonNode schema) {
        String type = schemas.resolve(schema).path("type").asString("");
        try {
            if (type.equals("integer") && text.matches("-?[0-9]+")) return NODES.numberNode(Long.parseLong(text));
        } catch (NumberFormatException tooLarge) {
            throw invalid("The number " + text + " does not fit into 64 bits");
        }
        if (type.equals("number") && text.matches("-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?")) {
            double number = Double.parseDouble(text);
            if (Double.isFinite(number)) return NODES.numberNode(number);
        }
        if (type.equals("boolean") && text.matches("true|false")) return NODES.booleanNode(text.equals("true"));
        return NODES.stringNode(text);
    }

    private void check(Parameter parameter, JsonNode value) {
        refuse("The parameter " + parameter.name(), schemas.violations(parameter.schema(), value));
    }

    private static void refuse(String what, List<String> violations) {
        if (violations.isEmpty()) return;
        throw invalid(what + " is invalid: "
                + violations.stream().limit(MOST_VIOLATIONS_SHOWN).collect(Collectors.joining("; ")));
    }

    private static JsonNode parse(byte[] bytes) {
        try {
            return (JsonNode) Objects.requireNonNull(BODIES.read(bytes));
        } catch (InputCoercionException tooLarge) {
            throw invalid("The body has a number whose exponent is too large");
        } catch (JacksonException malformed) {
            // Jackson's message may quote the body, which may hold a secret.
            var at = malformed.getLocation();
            throw invalid("The body is not valid JSON, repeats a property, or is nested too deeply"
                    + (at == null ? "" : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")"));
        }
    }

    private static Map<String, List<String>> parse(String rawQuery) {
        var values = new LinkedHashMap<String, List<String>>();
        for (String pair : rawQuery.split("&", -1)) {
            if (pair.isEmpty()) continue;
            String[] parts = pair.split("=", 2);
            values.computeIfAbsent(decode(parts[0]), _ -> new ArrayList<>())
                    .add(parts.length == 2 ? decode(parts[1]) : "");
        }
        return values;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw invalid("The query has a % that two hexadecimal digits do not follow");
        }
    }

    /** The error for a request that does not match the document. */
    public static ApiException invalid(String cause) {
        String shown = ShortText.of(cause, LONGEST_DETAIL);
        return new ApiException(400, "REQUEST_INVALID", shown + ". /api/v1/openapi.json describes valid requests.");
    }
}
