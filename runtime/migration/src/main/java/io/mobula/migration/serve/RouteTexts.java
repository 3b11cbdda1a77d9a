package io.mobula.migration.serve;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Releases up to 0.5.0 stored a route as one text, whose prefix gave its kind. Further texts among the routes stood for options. */
final class RouteTexts {
    private static final List<String> WITH_METHOD = List.of("typed", "whole", "server", "openai");

    private RouteTexts() {}

    /** Makes a {@code RouteKey} from a text such as {@code /label}, {@code GET /search} or {@code typed PUT /items/{id}}. */
    static Object key(Components beside, String text) {
        if (text.startsWith("/")) return key(beside, "JSON", "POST", text);
        String[] words = text.split(" ", 2);
        if (!WITH_METHOD.contains(words[0]))
            return key(beside, words[0].equals("GET") ? "QUERY" : "MEDIA", words[0], words[1]);
        String[] methodAndPath = words[1].split(" ", 2);
        return key(beside, words[0].toUpperCase(Locale.ROOT), methodAndPath[0], methodAndPath[1]);
    }

    private static Object key(Components beside, String kind, String method, String path) {
        return beside.empty()
                .with("kind", beside.constant("http.RouteKey$Kind", kind))
                .with("method", method)
                .with("path", path)
                .make("http.RouteKey");
    }

    /** Completes a {@code RouteSpec}. The route of a Python class took only the body or the query, and takes the request. */
    static Components withKey(Components spec) {
        String owner = (String) Components.of(spec.get("body", Object.class), "owner");
        boolean isOfPython = owner.replace('/', '.').equals("io.mobula.python.serve.PythonRoute");
        return (isOfPython ? spec.with("input", spec.type("WebRequest")) : spec)
                .with("key", key(spec, spec.get("path", String.class)));
    }

    /** Completes {@code Facts}, whose routes are the components of each entry. */
    static Components withFields(Components facts) {
        var routes = new ArrayList<Object>();
        var modelNames = new ArrayList<>(List.of(facts.get("name", String.class)));
        boolean isOpenAi = false;
        boolean batchesInference = false;
        String keyRule = "shared";
        Optional<Duration> asyncTimeout = Optional.empty();
        for (Object stored : facts.get("routes", List.class)) {
            var entry = (Components) stored;
            String text = entry.get("path", String.class);
            String[] words = text.split(" ", 2);
            if (words[0].equals("respond-async")) asyncTimeout = Optional.of(Duration.parse(words[1]));
            else if (words[0].equals("model-name")) modelNames.add(words[1]);
            else if (words[0].equals("keys")) keyRule = words[1];
            else if (text.startsWith("/v2/models/")) batchesInference = true;
            else {
                isOpenAi |= text.equals("openai * /v1/{path...}");
                routes.add(entry.with("key", key(facts, text)).make("Facts$Path"));
            }
        }
        return facts.with("routes", routes)
                .with("keyRule", keyRule(facts, keyRule))
                .with("asyncTimeout", asyncTimeout)
                .with("modelNames", isOpenAi ? modelNames : List.of())
                .with("batchesInference", batchesInference);
    }

    /** Makes a {@code KeyRule} from a text such as {@code own} or {@code shared HEADER X-Session}. */
    static Object keyRule(Components beside, String text) {
        String[] words = text.split(" ", 3);
        Components rule = beside.empty().with("objectPerKey", words[0].equals("own"));
        if (words.length == 3)
            rule.with(
                    "source",
                    Optional.of(beside.empty()
                            .with("part", beside.constant("routing.KeySource$Part", words[1]))
                            .with("name", words[2])
                            .make("routing.KeySource")));
        return rule.make("routing.KeyRule");
    }
}
