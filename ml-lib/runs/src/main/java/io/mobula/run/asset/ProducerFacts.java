package io.mobula.run.asset;

import io.mobula.json.JsonRules;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import io.mobula.run.record.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that decides the data of an asset, as far as its graph knows it before a run. Other assets are not among it, because
 * they count by their versions.
 *
 * @param step the path of the producing step, without the numbers of items
 * @param fixed the code and the settings of that step, under the empty path, and of the steps without assets before it
 * @param inputs the parts of the run's input that reach the step
 * @param reached decides in place of the fixed facts, which have each project as a whole. They remain for the versions
 *     of release {@code bab90e384}, and for a step that runs for each file
 * @param used the captured objects, static fields, resources and libraries of these steps
 */
public record ProducerFacts(
        @Field(1) String step,
        @Field(2) StoredFingerprint fixed,
        @Field(3) List<Input> inputs,
        @Field(4) Optional<StoredFingerprint> reached,
        @Field(5) Optional<StoredFingerprint> used) {
    private static final JsonRules JSON = JsonRules.ofRuns();

    /**
     * A field of the input of a run.
     *
     * @param name empty for the whole input
     * @param defaultDigest empty if each run must give a value
     */
    public record Input(@Field(1) String name, @Field(2) Optional<String> defaultDigest) {
        public static final Input WHOLE = new Input("", Optional.empty());

        public static Input named(String name, Optional<String> defaultJson) {
            return new Input(name, defaultJson.map(json -> digest(parse(json))));
        }

        private String title() {
            return ("input " + name).strip();
        }

        private Optional<String> digestIn(@Nullable Object input) {
            Object given = name.isEmpty() ? input : input instanceof Map<?, ?> fields ? fields.get(name) : null;
            return given == null ? defaultDigest : Optional.of(digest(given));
        }
    }

    /** One fact for each of the inputs that has a value in a run with this JSON text. An input may be a secret, so only its hash counts. */
    public StoredFingerprint inputsOf(String json) {
        StoredFingerprint values = StoredFingerprint.EMPTY;
        Object given = inputs.isEmpty() ? null : parse(json);
        for (Input input : inputs) {
            Optional<String> digest = input.digestIn(given);
            if (digest.isPresent()) values = values.withDigest(input.title(), digest.get());
        }
        return values;
    }

    /** These facts of an inner workflow, with those of the step that runs it. That step gives it its input. */
    public ProducerFacts within(ProducerFacts outer) {
        return new ProducerFacts(
                StepPaths.child(outer.step, step),
                join(fixed, outer.fixed),
                outer.inputs,
                reached.flatMap(own -> outer.reached.map(around -> join(own, around))),
                used.flatMap(own -> outer.used.map(around -> nest(own.facts(), around))));
    }

    public ProducerFacts withUsed(Optional<StoredFingerprint> facts) {
        return new ProducerFacts(step, fixed, inputs, reached, facts);
    }

    private StoredFingerprint join(StoredFingerprint own, StoredFingerprint outer) {
        var all = new ArrayList<>(own.facts());
        for (Input input : inputs)
            input.defaultDigest.ifPresent(digest -> all.add(new Fact("", "default of " + input.title(), true, digest)));
        return nest(all, outer);
    }

    private static StoredFingerprint nest(List<Fact> own, StoredFingerprint outer) {
        var all = new ArrayList<>(own);
        for (Fact fact : outer.facts())
            all.add(new Fact(
                    fact.step().isEmpty() ? ".." : "../" + fact.step(), fact.name(), fact.isCode(), fact.text()));
        return new StoredFingerprint(all);
    }

    private static @Nullable Object parse(String json) {
        return JSON.binder(JSON.mapper().constructType(Object.class))
                .keepingDecimals()
                .read(json);
    }

    private static String digest(@Nullable Object value) {
        return ValueText.hash(new ValueText(part -> part).of(value));
    }
}
