package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.exec.TaskOptions;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import io.mobula.workflow.graph.NodeOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the properties of a graph while it is wired. They are turned into text only for a {@link Fingerprint}. */
final class GraphFacts {
    record Noted(String step, String name, boolean isCode, Object value) {}

    private final List<Noted> noted = new ArrayList<>();

    /** For each derived value, in the order of the wiring: its function and the nodes that it reads. */
    private final Map<String, List<?>> derived = new LinkedHashMap<>();

    /** The values that steps wait for without reading them. Each can fail the run. */
    private final List<Out<?>> awaited = new ArrayList<>();

    private @Nullable Fingerprint fingerprint;
    private boolean mayReuseWork;

    void step(Graph.Node node, NodeOptions options) {
        String path = node.path();
        setting(path, StoredFingerprint.KIND, node.kind());
        if (!node.after().isEmpty()) setting(path, "after", new TreeSet<>(node.after()));
        setting(path, "join", options.join());
        policies(path, options.policy());
        options.when().ifPresent(condition -> {
            setting(path, "condition", true);
            code(path, "code of the condition", condition);
        });
        options.poolKey().ifPresent(key -> code(path, "pool key", key));
        if (!options.files().isEmpty()) code(path, "files", options.files());
        awaited.addAll(options.after());
    }

    private void policies(String path, Record policies) {
        ValueText.parts(policies).forEach((name, value) -> {
            if (value instanceof TaskOptions inherited) policies(path, inherited);
            else setting(path, name.equals("amounts") ? "resources" : name, value);
        });
    }

    void result(String path, Out<?> result, Collection<String> steps) {
        setting(path, "steps of the result", new TreeSet<>(steps));
        if (derived.containsKey(id(result)) || steps.isEmpty()) code(path, "result", result);
    }

    void derived(String id, Object function, List<Out<?>> reads) {
        var parts = new ArrayList<Object>(reads);
        parts.add(function);
        derived.put(id, parts);
    }

    /** A property that belongs to the graph. */
    void setting(String path, String name, Object value) {
        noted.add(new Noted(path, name, false, value));
        mayReuseWork |= value instanceof DeclaredAssets || value instanceof Workflow || isCache(value);
    }

    /** Code, or the values that a step reads. */
    void code(String path, String name, Object value) {
        noted.add(new Noted(path, name, true, value));
    }

    private static boolean isCache(Object setting) {
        return setting instanceof Optional<?> given
                && given.orElse(null) instanceof TaskOptions.Caching cache
                && !cache.age().isNegative();
    }

    /** Whether the graph has a cache or assets, or an inner workflow that may have them. */
    boolean mayReuseWork() {
        return mayReuseWork;
    }

    ProjectDigests projectDigests() {
        return noted.stream()
                .filter(Noted::isCode)
                .map(one -> switch (one.value) {
                    case Body body -> UserBody.projectDigests(body);
                    case Workflow<?, ?> inner -> inner.program().projectDigests();
                    default -> ProjectDigests.NONE;
                })
                .reduce(ProjectDigests.NONE, ProjectDigests::and);
    }

    List<Noted> noted() {
        return noted;
    }

    /** For each derived value, in the order of the wiring: the nodes that it reads, and then its function. */
    Map<String, List<?>> derivedValues() {
        return derived;
    }

    synchronized Fingerprint fingerprint() {
        if (fingerprint == null) fingerprint = Fingerprint.of(new StoredFingerprint(facts()));
        return fingerprint;
    }

    private List<Fact> facts() {
        // The id of a derived value depends on the order of the wiring, so its contents stand for it.
        var contents = new HashMap<String, String>();
        derived.forEach((id, parts) -> contents.put(id, texts(contents).of(parts)));
        var facts = new ArrayList<Fact>();
        for (Noted one : noted) {
            ValueText texts = texts(contents);
            String text = one.value instanceof Workflow<?, ?> inner
                    ? "#"
                            + (one.isCode
                                    ? inner.fingerprint().hash()
                                    : inner.fingerprint().graphHash())
                    : texts.of(one.value);
            facts.add(new Fact(one.step, one.name, one.isCode, one.isCode ? ValueText.hash(text) : text));
            texts.files()
                    .forEach((name, hash) ->
                            facts.add(new Fact(one.step, "file " + PrintableText.of(name), true, hash)));
        }
        var checks = new TreeSet<String>();
        for (Out<?> out : awaited) if (contents.containsKey(id(out))) checks.add(contents.get(id(out)));
        if (!checks.isEmpty()) facts.add(new Fact("", "check of the input", true, ValueText.hash(checks.toString())));
        return facts;
    }

    private static String id(Out<?> out) {
        return ((WiredOut<?>) out).node();
    }

    private static ValueText texts(Map<String, String> derivedContents) {
        return Fingerprint.texts(out -> "<" + derivedContents.getOrDefault(out.node(), out.node()) + ">");
    }
}
