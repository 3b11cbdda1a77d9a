package io.mobula.serve.replica;

import io.mobula.serve.Form;
import io.mobula.serve.infer.BadRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the query of a GET request to the input of a route, by the rules for JSON: each parameter is a field with a text. */
public final class QueryInput {
    private final JsonInput json;
    private final boolean isMap;

    /** The fields that collect all values of their parameter. */
    private final Set<String> lists;

    public QueryInput(Class<?> type) {
        this.json = new JsonInput(type);
        this.isMap = Map.class.isAssignableFrom(type);
        this.lists = MissingFields.lists(type);
    }

    public Object read(byte[] query) {
        return read(query, Map.of());
    }

    Object read(byte[] query, Map<String, String> ofPath) {
        byte[] fields = asJson(query, ofPath);
        try {
            return json.read(fields);
        } catch (BadRequest misfit) {
            throw reworded(misfit);
        }
    }

    Optional<BadRequest> missing(NullPointerException thrown, byte[] query, Map<String, String> ofPath) {
        return json.missing(thrown, asJson(query, ofPath)).map(QueryInput::reworded);
    }

    static Map<String, List<String>> valuesByName(byte[] query) {
        var values = new LinkedHashMap<String, List<String>>();
        for (Form.Part part : Forms.urlEncoded(query).parts())
            values.computeIfAbsent(part.name(), _ -> new ArrayList<>()).add(part.text());
        return values;
    }

    private byte[] asJson(byte[] query, Map<String, String> ofPath) {
        Map<String, List<String>> values = valuesByName(query);
        ofPath.forEach((name, value) -> {
            if (!values.computeIfAbsent(name, _ -> List.of(value)).equals(List.of(value)))
                throw PathFields.differs(name);
        });
        var fields = new LinkedHashMap<String, Object>();
        for (String name : lists) fields.put(name, List.of());
        values.forEach((name, all) -> {
            boolean isList = lists.contains(name) || (isMap && all.size() > 1);
            if (!isList && all.size() > 1) throw new BadRequest("Parameter \"" + name + "\" is repeated");
            fields.put(name, isList ? all : all.getFirst());
        });
        return Json.write(fields);
    }

    /** The client has sent no JSON, so a position in it would mislead. */
    private static BadRequest reworded(BadRequest misfit) {
        return new BadRequest(String.valueOf(misfit.getMessage())
                .replaceFirst(" at line 1, column \\d+", "")
                .replaceFirst("^Field ", "Parameter ")
                .replaceFirst("^The body ", "The query "));
    }
}
