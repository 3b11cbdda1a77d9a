package io.mobula.run.exec;

import io.mobula.run.cache.CacheKey;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.KeyFacts;
import io.mobula.run.log.StepCache;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The fingerprint of a cached task: the facts that a replay compares, and the further parts of its key. */
record CacheFacts(Scope scope, TaskStep.Call call, AssetInputs inputs, AssetOutputs outputs, TaskPlaces places) {
    /** Later items, rounds and uses of a name store no fingerprint. In nested maps the positions are multiplied. */
    private static final int MAX_POSITION = 1_000;

    /** Items and rounds count from 0, and the uses of a name from 1. */
    private static final Pattern NUMBER = Pattern.compile("([\\[#])(\\d+)");

    /** The fingerprint to store with a result under this text of the key. */
    Optional<StepCache.Origin> origin(CacheKey key, String text) {
        return step().map(step -> new StepCache.Origin(step, collect(step, key).fingerprint(text)));
    }

    /** @param texts the texts of the key, under which the store has no result */
    String explainMiss(StepCache store, CacheKey key, List<String> texts) {
        return step().map(step -> store.lastFingerprint(step)
                        .map(last -> collect(step, key).explainMiss(last, texts))
                        .orElse("no earlier result is known"))
                .orElse("only the first " + MAX_POSITION + " items are compared");
    }

    /** Identifies the step in all runs of its workflow; empty if it stores no fingerprint. */
    private Optional<String> step() {
        if (!isCompared(scope.path())) return Optional.empty();
        var step = new HashInput().text(scope.run.identity.workflow()).text(scope.path());
        inputs.partition().ifPresent(own -> own.addTo(step));
        return Optional.of(step.sha256());
    }

    static boolean isCompared(String path) {
        double position = NUMBER.matcher(path)
                .results()
                .mapToDouble(number ->
                        Double.parseDouble(number.group(2)) + (number.group(1).equals("[") ? 1 : 0))
                .reduce(1, (one, other) -> one * other);
        return position <= MAX_POSITION;
    }

    private KeyFacts collect(String step, CacheKey key) {
        var facts = new KeyFacts(step);
        FactNames names = call.code().factNames();
        facts.add(names.code(), StepDifference.code(call.identity()));
        facts.addEach(
                "a captured value or a dependency",
                UnaryOperator.identity(),
                names.ofValues(StepDifference.values(call.identity())));
        key.addTo(facts, names.code());
        for (String text : scope.options.cache().orElseThrow().keys()) facts.add("a text of its key", text);
        facts.addEach("an asset that it reads", asset -> "the asset '" + asset + "'", inputs.versions());
        scope.earlierWork().inCacheKey().ifPresent(work -> facts.add("the work of the steps before it", work));
        addUnlessEmpty(facts, KeyFacts.ASSETS, outputs::addTo);
        addUnlessEmpty(facts, KeyFacts.LOCATIONS, places::addTo);
        return facts;
    }

    private static void addUnlessEmpty(KeyFacts facts, String name, Consumer<HashInput> part) {
        var input = new HashInput();
        part.accept(input);
        if (!input.isEmpty()) facts.add(name, input.sha256());
    }
}
