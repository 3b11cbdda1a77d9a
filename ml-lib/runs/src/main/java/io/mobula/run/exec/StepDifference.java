package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StoredFingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes a recorded step and the step that the code has at its place as two fingerprints, which say what differs.
 *
 * <p>A replay asks about every step. So the digests get their names only if some of them are not equal.
 */
public record StepDifference(RunEvent.Step recorded, RunEvent.Step expected) {
    /** Says that the step is of another kind, or waits for another signal. */
    Optional<String> ofKind() {
        if (recorded.kind() == expected.kind() && signal(recorded).equals(signal(expected))) return Optional.empty();
        return Optional.of(words(kindFacts(recorded), kindFacts(expected)));
    }

    /** Says how the code and the values differ; empty if they do not. */
    public Optional<String> ofBody(Supplier<FactNames> names) {
        if (!hasOtherCode() && !hasOtherValues()) return Optional.empty();
        FactNames known = names.get();
        return Optional.of(words(facts(known, recorded, alignedValues()), facts(known, expected, values(expected))));
    }

    private static String words(StoredFingerprint before, StoredFingerprint now) {
        return StoredFingerprint.sentence(now.differencesFrom(before));
    }

    private StoredFingerprint facts(FactNames names, RunEvent.Step step, List<Long> values) {
        Map<String, String> digests = names.ofValues(values);
        digests.put(names.code(), code(hasOtherCode() ? step : expected));
        return StoredFingerprint.ofDigests(digests);
    }

    /** The digest of the fact for a step's code. */
    static String code(RunEvent.Step step) {
        boolean hasReached = reached(step) != 0 && reached(step) != StepArguments.NOT_COMPARED;
        return step.codeHash() + " " + (hasReached ? reached(step) : recipe(step));
    }

    public boolean hasOtherCode() {
        if (recorded.codeHash() != expected.codeHash()) return true;
        if (reached(expected) == StepArguments.NOT_COMPARED) return false;
        boolean reachesSame = reached(recorded) != 0 && reached(recorded) == reached(expected);
        return areComparable() && recipe(recorded) != recipe(expected) && !reachesSame;
    }

    /** Identifies this change of the code, which all items of a map share. */
    String codeChange() {
        return Long.toHexString(recorded.codeHash() + recipe(recorded)) + ">"
                + Long.toHexString(expected.codeHash() + recipe(expected));
    }

    boolean hasOtherValues() {
        return !alignedValues().equals(values(expected));
    }

    /**
     * The recorded values at the positions that they have in the present code. A changed body may capture more or fewer
     * values than before, but no others in their place.
     */
    private List<Long> alignedValues() {
        List<Long> before = values(recorded);
        List<Long> now = values(expected);
        if (!areComparable()) return now;
        if (!hasOtherCode()) return before;
        Optional<Long> replaced =
                before.stream().filter(value -> !now.contains(value)).findFirst();
        return now.stream()
                .map(value -> before.contains(value) ? value : replaced.orElse(value))
                .toList();
    }

    /** Whether the values are equal but for the order of a set or a map. */
    boolean hasOtherOrder() {
        return areComparable()
                && values(recorded).equals(values(expected))
                && recorded.arguments().orElseThrow().order()
                        != expected.arguments().orElseThrow().order();
    }

    /** The reason to stop at a task that {@linkplain #hasOtherValues has other values}. */
    String ofValues(TaskCode code) {
        FactNames names = code.factNames();
        return words(facts(names, expected, alignedValues()), facts(names, expected, values(expected)))
                + " since the step ran";
    }

    static List<Long> values(RunEvent.Step step) {
        return step.arguments().map(StepArguments::values).orElse(List.of());
    }

    private boolean areComparable() {
        return recorded.arguments().isPresent() && expected.arguments().isPresent();
    }

    private static long recipe(RunEvent.Step step) {
        return step.arguments().map(StepArguments::recipe).orElse(0L);
    }

    private static long reached(RunEvent.Step step) {
        return step.arguments().map(StepArguments::reached).orElse(0L);
    }

    private static Optional<String> signal(RunEvent.Step step) {
        return step.kind() == StepKind.SIGNAL ? Optional.of(step.detail()) : Optional.empty();
    }

    private static StoredFingerprint kindFacts(RunEvent.Step step) {
        StoredFingerprint kind = StoredFingerprint.EMPTY.withValue(StoredFingerprint.KIND, step.kind());
        return signal(step).map(name -> kind.withValue("signal", name)).orElse(kind);
    }
}
