package io.mobula.serve.earlier;

import io.mobula.serve.WebRequest;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteKey.Kind;
import io.mobula.serve.routing.KeyRule;
import io.mobula.serve.routing.KeySource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Releases up to 0.5.0 stored a route as one text, whose prefix gave its kind. Further texts among the routes stood for options. */
final class RouteTexts {
    private static final Map<String, Kind> WITH_METHOD =
            Map.of("typed", Kind.TYPED, "whole", Kind.WHOLE, "server", Kind.SERVER, "openai", Kind.OPENAI);

    private RouteTexts() {}

    /** Reads a text such as {@code /label}, {@code GET /search} or {@code typed PUT /items/{id}}. */
    static RouteKey key(String text) {
        if (text.startsWith("/")) return new RouteKey(Kind.JSON, "POST", text);
        String[] words = text.split(" ", 2);
        Kind kind = WITH_METHOD.get(words[0]);
        if (kind == null) return new RouteKey(words[0].equals("GET") ? Kind.QUERY : Kind.MEDIA, words[0], words[1]);
        String[] methodAndPath = words[1].split(" ", 2);
        return new RouteKey(kind, methodAndPath[0], methodAndPath[1]);
    }

    /** Completes a {@code RouteSpec}. The route of a Python class took only the body or the query, and takes the request. */
    static Components withKey(Components spec) {
        String owner = (String) Components.of(spec.get("body", Object.class), "owner");
        boolean isOfPython = owner.replace('/', '.').equals("io.mobula.python.serve.PythonRoute");
        return (isOfPython ? spec.with("input", WebRequest.class) : spec)
                .with("key", key(spec.get("path", String.class)));
    }

    /** Completes {@code Facts}, whose routes are the components of each entry. */
    static Components withFields(Components facts) {
        var routes = new ArrayList<Object>();
        var modelNames = new ArrayList<>(List.of(facts.get("name", String.class)));
        boolean isOpenAi = false;
        boolean batchesInference = false;
        KeyRule keyRule = KeyRule.NONE;
        Optional<Duration> asyncTimeout = Optional.empty();
        for (Object stored : facts.get("routes", List.class)) {
            var entry = (Components) stored;
            String text = entry.get("path", String.class);
            String[] words = text.split(" ", 2);
            if (words[0].equals("respond-async")) asyncTimeout = Optional.of(Duration.parse(words[1]));
            else if (words[0].equals("model-name")) modelNames.add(words[1]);
            else if (words[0].equals("keys")) keyRule = keyRule(words[1]);
            else if (text.startsWith("/v2/models/")) batchesInference = true;
            else {
                isOpenAi |= key(text).equals(RouteKey.OPENAI);
                routes.add(entry.with("key", key(text)).make("Facts$Path"));
            }
        }
        return facts.with("routes", routes)
                .with("keyRule", keyRule)
                .with("asyncTimeout", asyncTimeout)
                .with("modelNames", isOpenAi ? modelNames : List.of())
                .with("batchesInference", batchesInference);
    }

    /** Reads a text such as {@code own} or {@code shared HEADER X-Session}. */
    static KeyRule keyRule(String text) {
        String[] words = text.split(" ", 3);
        return new KeyRule(
                words.length < 3
                        ? Optional.empty()
                        : Optional.of(new KeySource(KeySource.Part.valueOf(words[1]), words[2])),
                words[0].equals("own"));
    }
}
