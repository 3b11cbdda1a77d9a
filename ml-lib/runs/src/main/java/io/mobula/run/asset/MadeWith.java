package io.mobula.run.asset;

import io.mobula.run.log.KeyFacts;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.record.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fingerprint of the work that has made a version.
 *
 * @param fixed see {@link ProducerFacts#fixed}
 * @param inputs the values of the inputs that have reached the step
 * @param chosenInputs the names of those facts of the inputs that came neither from a default nor from a schedule
 * @param reached see {@link ProducerFacts#reached}
 * @param used see {@link ProducerFacts#used}
 */
public record MadeWith(
        @Field(1) StoredFingerprint fixed,
        @Field(2) StoredFingerprint inputs,
        @Field(3) List<String> chosenInputs,
        @Field(4) Optional<StoredFingerprint> reached,
        @Field(5) Optional<StoredFingerprint> used) {
    /**
     * The input with which a workflow would run now.
     *
     * @param jsons one text, or several if the schedules of the workflow differ
     * @param isAsked whether a refresh asks for it. Otherwise a value that somebody chose for a run stays valid
     */
    public record Wanted(List<String> jsons, boolean isAsked) {}

    /** @param usual the inputs that the workflow gets if nobody gives one */
    public static MadeWith of(ProducerFacts facts, String inputJson, List<String> usual) {
        StoredFingerprint inputs = facts.inputsOf(inputJson);
        Set<Fact> unchosen = usual.stream()
                .flatMap(json -> facts.inputsOf(json).facts().stream())
                .collect(Collectors.toSet());
        return new MadeWith(
                facts.fixed(),
                inputs,
                inputs.facts().stream()
                        .filter(fact -> !unchosen.contains(fact))
                        .map(Fact::name)
                        .toList(),
                facts.reached(),
                facts.used());
    }

    /** Whether only the reached code of projects counts. Otherwise each project counts as a whole. */
    boolean comparesReachedCode(ProducerFacts now) {
        return reached.isPresent() && now.reached().isPresent();
    }

    /** These facts as a new run would have them. An input that somebody has chosen stays. */
    MadeWith accepting(ProducerFacts now, Wanted wanted) {
        StoredFingerprint values = wanted.jsons.stream()
                .map(now::inputsOf)
                .min(Comparator.comparingInt(
                        given -> changedInputs(given, wanted).size()))
                .orElse(StoredFingerprint.EMPTY);
        for (Fact fact : inputs.facts()) if (chosenInputs.contains(fact.name())) values = values.with(fact);
        return new MadeWith(now.fixed(), values, chosenInputs, reached.flatMap(_ -> now.reached()), now.used());
    }

    /** One phrase for each fact that a new run would have otherwise, in the words of a plan. */
    List<String> differencesTo(ProducerFacts now, Wanted wanted) {
        var all = new ArrayList<String>();
        StoredFingerprint before = comparesReachedCode(now) ? reached.orElseThrow() : fixed;
        StoredFingerprint after = comparesReachedCode(now) ? now.reached().orElseThrow() : now.fixed();
        if (!before.equals(after)) all.addAll(named(after, now.step()).differencesFrom(named(before, now.step())));
        else if (used.isPresent() && now.used().isPresent())
            all.addAll(KeyFacts.differences(named(now.used().get(), now.step()), named(used.get(), now.step())));
        wanted.jsons.stream()
                .map(json -> changedInputs(now.inputsOf(json), wanted))
                .min(Comparator.comparingInt(List::size))
                .ifPresent(all::addAll);
        return all;
    }

    /** An input without a value on one side is not compared. If the step has begun or ceased to read it, its code says so. */
    private List<String> changedInputs(StoredFingerprint now, Wanted wanted) {
        StoredFingerprint before =
                inputs.only(fact -> has(now, fact.name()) && (wanted.isAsked || !chosenInputs.contains(fact.name())));
        return now.only(fact -> has(before, fact.name())).differencesFrom(before);
    }

    private static boolean has(StoredFingerprint facts, String name) {
        return facts.facts().stream().anyMatch(fact -> fact.name().equals(name));
    }

    /** The name of the producing step is not stored, because another name makes no other data. */
    private static StoredFingerprint named(StoredFingerprint facts, String step) {
        return new StoredFingerprint(facts.facts().stream()
                .map(fact -> fact.step().isEmpty() ? new Fact(step, fact.name(), fact.isCode(), fact.text()) : fact)
                .toList());
    }
}
