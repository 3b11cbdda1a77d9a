package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.cache.CacheIdentity;
import io.mobula.run.cache.CapturedCode;
import io.mobula.run.cache.CountedFiles;
import io.mobula.run.cache.UsedFacts;
import io.mobula.run.exec.NamedInput;
import io.mobula.run.exec.ProducerScope;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import io.mobula.run.log.Values;
import io.mobula.workflow.graph.AssetFlow;
import io.mobula.workflow.graph.SliceGraph;
import io.mobula.workflow.graph.Subgraph;
import io.mobula.workflow.graph.Upstream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses from the facts of a graph those that decide the data of each asset. Policies such as retries, timeouts and
 * resources do not, and neither do the steps beside and after its step.
 *
 * <p>Thread safety: one thread wires it; afterwards any thread may ask.
 */
final class GraphProducers {
    /** The facts of a container that decide what the steps within it get, or whether they run. */
    private static final Set<String> AROUND = Set.of("code of the condition", StoredFingerprint.BODY, "items", "pairs");

    private static final Set<String> WITHIN = Set.of(
            "workflow", "input", "first value and end", "rounds", "dropSkipped", "result", "steps of the result");

    /** Each version stores its facts, so further ones are joined into one. */
    private static final int MAX_FACTS = 24;

    private static final String RUN_INPUT = "#input";

    /** A value in words, with the parts of the run's input, the hashes of the files and the user's bodies that it contains. */
    private record Described(
            String text, Set<ProducerFacts.Input> inputs, Map<String, String> files, List<Body> bodies) {}

    private record Output(String step, String asset) {}

    /** See {@link ProducerFacts#reached}. */
    private enum Form {
        WHOLE_PROJECTS,
        REACHED
    }

    private record Key(Form form, String step, String name) {}

    private final GraphFacts facts;
    private final SliceGraph links;
    private final AssetFlow assets;
    private final Map<Output, Asset> outputs = new LinkedHashMap<>();
    private final Map<String, Function<Values, Map<String, List<ProducerFacts>>>> innerWorkflows =
            new LinkedHashMap<>();
    private final Map<Output, ProducerFacts> known = new HashMap<>();
    private final Map<Output, String> partitionRules = new HashMap<>();
    private final Map<String, Set<String>> stepsBefore = new HashMap<>();
    private final Map<String, Described> derived = new HashMap<>();
    private final Map<String, List<GraphFacts.Noted>> bySteps = new HashMap<>();
    private final Map<Key, Described> described = new HashMap<>();
    private @Nullable Subgraph root;
    private @Nullable Upstream upstream;

    GraphProducers(GraphFacts facts, SliceGraph links, AssetFlow assets) {
        this.facts = facts;
        this.links = links;
        this.assets = assets;
    }

    void addOutput(String step, Asset asset, Optional<String> rules) {
        var output = new Output(step, asset.name());
        outputs.put(output, asset);
        rules.ifPresent(digest -> partitionRules.put(output, digest));
    }

    void addWorkflow(String step, WorkflowProgram inner) {
        innerWorkflows.put(step, inner::producers);
    }

    void endWiring(Subgraph graph) {
        root = graph;
    }

    /** The scope in which a producing step runs. */
    synchronized Scope scopeOf(String step, Scope scope) {
        return ProducerScope.ofStep(
                scope,
                asset -> of(new Output(step, asset), scope.values()),
                before(step),
                !upstream().isResultUsed(step));
    }

    /** The scope in which an inner workflow runs. */
    synchronized Scope scopeOfWorkflow(String step, Scope scope) {
        return ProducerScope.ofWorkflow(
                scope, (asset, inner) -> around(step, asset, inner, scope.values()), before(step));
    }

    /** The steps without assets whose work reaches this one. */
    private Set<String> before(String step) {
        return stepsBefore.computeIfAbsent(step, _ -> upstream().of(step, "").before());
    }

    /** The steps that produce each asset, in the order of the wiring. */
    synchronized Map<String, List<ProducerFacts>> byAsset(Values values) {
        var all = new HashMap<String, List<ProducerFacts>>();
        for (Output output : outputs.keySet())
            all.computeIfAbsent(output.asset, _ -> new ArrayList<>()).add(of(output, values));
        innerWorkflows.forEach((step, inner) -> inner.apply(values)
                .forEach((asset, steps) -> steps.forEach(one ->
                        all.computeIfAbsent(asset, _ -> new ArrayList<>()).add(around(step, asset, one, values)))));
        return all;
    }

    /** Adds to the facts of an inner workflow's asset those of the step that runs that workflow. */
    private synchronized ProducerFacts around(String step, String asset, ProducerFacts inner, Values values) {
        return inner.within(collect(
                new Output(step, asset),
                name -> AROUND.contains(name)
                        || (name.equals("input") && !inner.inputs().isEmpty()),
                Optional.empty(),
                values));
    }

    private synchronized ProducerFacts of(Output output, Values values) {
        return known.computeIfAbsent(
                output,
                _ -> collect(
                        output,
                        AROUND::contains,
                        Objects.requireNonNull(outputs.get(output)).statedCodeVersion(),
                        values));
    }

    /**
     * @param ofOwnStep chooses the facts of the output's own step by their names
     * @param codeVersion stands for the body of that step
     */
    private ProducerFacts collect(
            Output output, Predicate<String> ofOwnStep, Optional<String> codeVersion, Values values) {
        var met = new ArrayList<Described>();
        StoredFingerprint whole = collect(Form.WHOLE_PROJECTS, output, ofOwnStep, codeVersion, met);
        List<Body> bodies = met.stream().flatMap(value -> value.bodies.stream()).toList();
        // Such a step keeps the outputs of earlier runs, whose reads are not known.
        boolean isByFile =
                Optional.ofNullable(outputs.get(output)).flatMap(Asset::byFile).isPresent();
        return new ProducerFacts(
                output.step,
                whole,
                met.stream()
                        .flatMap(value -> value.inputs.stream())
                        .distinct()
                        .sorted(Comparator.comparing(ProducerFacts.Input::name))
                        .toList(),
                isByFile ? Optional.empty() : Optional.of(collect(Form.REACHED, output, ofOwnStep, codeVersion, met)),
                Optional.of(UsedFacts.of(bodies, GraphProducers::withoutWiring, values)));
    }

    /** The other facts say which results and assets a body captures. */
    private static Object withoutWiring(Object part) {
        return part instanceof Out || part instanceof Asset ? "" : part;
    }

    private StoredFingerprint collect(
            Form form, Output output, Predicate<String> ofOwnStep, Optional<String> codeVersion, List<Described> met) {
        Upstream.Steps steps = upstream().of(output.step, output.asset);
        var found = new ArrayList<Fact>();
        add(form, output.step, "", ofOwnStep, found, met);
        if (form == Form.REACHED && partitionRules.containsKey(output))
            found.add(new Fact("", "rule for partitions", true, ValueText.hash(partitionRules.get(output))));
        codeVersion.ifPresent(version -> {
            found.removeIf(fact ->
                    fact.name().equals(StoredFingerprint.BODY) || fact.name().startsWith("file "));
            met.replaceAll(value -> new Described(value.text, value.inputs, value.files, List.of()));
            found.add(new Fact("", "version of the code", true, ValueText.hash(version)));
        });
        var others = new TreeSet<>(Comparator.comparing(upstream()::name));
        others.addAll(steps.before());
        others.addAll(steps.around());
        for (String step : others) {
            boolean isWhole = steps.before().contains(step);
            Predicate<String> chosen = name -> AROUND.contains(name) || (isWhole && WITHIN.contains(name));
            add(form, step, upstream().name(step), chosen, found, met);
            // A branch notes the result of each side under the path of that side.
            for (String side : isWhole ? List.of("/then", "/else") : List.<String>of())
                add(form, step + side, upstream().name(step) + side, "result"::equals, found, met);
        }
        return limited(found);
    }

    private void add(
            Form form, String step, String shownAs, Predicate<String> chosen, List<Fact> found, List<Described> met) {
        for (GraphFacts.Noted noted : bySteps.getOrDefault(step, List.of())) {
            boolean isDeclared =
                    form == Form.REACHED && noted.name().equals("files") && chosen.test(StoredFingerprint.BODY);
            if (!chosen.test(noted.name()) && !isDeclared) continue;
            Described value = described.computeIfAbsent(new Key(form, step, noted.name()), _ -> describe(form, noted));
            found.add(new Fact(shownAs, noted.name(), true, ValueText.hash(value.text)));
            value.files.forEach(
                    (file, hash) -> found.add(new Fact(shownAs, "file " + PrintableText.of(file), true, hash)));
            met.add(value);
        }
    }

    private static StoredFingerprint limited(List<Fact> all) {
        if (all.size() <= MAX_FACTS) return new StoredFingerprint(all);
        String rest = new StoredFingerprint(all.subList(MAX_FACTS, all.size())).hash();
        return new StoredFingerprint(all.subList(0, MAX_FACTS)).withDigest("a further file or earlier step", rest);
    }

    private Described describe(Form form, GraphFacts.Noted noted) {
        if (noted.value() instanceof Workflow<?, ?> inner)
            return describe(inner.fingerprint().hash());
        if (noted.name().equals("steps of the result") && noted.value() instanceof Set<?> steps)
            return describe(
                    steps.stream().map(id -> upstream().name(id.toString())).collect(Collectors.toSet()));
        return describe(form, noted.value());
    }

    private Described describe(Object value) {
        return describe(Form.WHOLE_PROJECTS, value);
    }

    private Described describe(Form form, Object value) {
        var inputs = new HashSet<ProducerFacts.Input>();
        var files = new TreeMap<String, String>();
        var bodies = new ArrayList<Body>();
        var texts = new ValueText(part -> switch (part) {
            case CountedFiles counted -> {
                counted.digests().forEach((path, digest) -> files.put(path, ValueText.hash(digest)));
                yield counted;
            }
            case WiredOut<?> out -> new ValueText.Verbatim("<" + describeOut(out.node(), inputs, bodies) + ">");
            case Asset asset -> asset.name();
            case CacheIdentity project when form == Form.REACHED -> project.inCacheKey();
            case CapturedCode code -> code.codeVersion();
            case Body body -> addIfOfUser(body, bodies);
            default -> part;
        });
        String text = texts.of(value);
        files.putAll(texts.files());
        return new Described(text, inputs, files, bodies);
    }

    /** Mobula's own bodies, such as commands, are described in full by their text. */
    private static Body addIfOfUser(Body body, List<Body> bodies) {
        if (!body.code().owner().startsWith("io/mobula/")) bodies.add(body);
        return body;
    }

    private String describeOut(String node, Set<ProducerFacts.Input> inputs, List<Body> bodies) {
        if (node.equals(RUN_INPUT)) inputs.add(ProducerFacts.Input.WHOLE);
        Described value = derived.get(node);
        if (value == null) return upstream().name(node);
        inputs.addAll(value.inputs);
        bodies.addAll(value.bodies);
        return value.text;
    }

    private Upstream upstream() {
        if (upstream != null) return upstream;
        var steps = new Upstream(Objects.requireNonNull(root), links, assets);
        upstream = steps;
        facts.noted()
                .forEach(one -> bySteps.computeIfAbsent(one.step(), _ -> new ArrayList<>())
                        .add(one));
        facts.derivedValues().forEach((id, parts) -> derived.put(id, describeDerived(parts)));
        return steps;
    }

    /** A field of the input counts by its value in each run, and not by its default or its description. */
    private Described describeDerived(List<?> parts) {
        if (!(parts.getLast() instanceof NamedInput field)) return describe(parts);
        return new Described(
                "input." + field.name(),
                Set.of(ProducerFacts.Input.named(field.name(), field.defaultJson())),
                Map.of(),
                List.of());
    }
}
