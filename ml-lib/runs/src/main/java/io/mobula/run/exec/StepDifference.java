package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the identity of a recorded step with that of the step which the code has at its place. */
public record StepDifference(RunEvent.Step recorded, RunEvent.Step expected) {
    /** Says that the step is of another kind, or waits for another signal. */
    Optional<String> ofKind() {
        String before = describe(recorded);
        String now = describe(expected);
        return before.equals(now)
                ? Optional.empty()
                : Optional.of("the step was a " + before + ", and is now a " + now);
    }

    public boolean hasOtherCode() {
        return recorded.codeHash() != expected.codeHash() || (areComparable() && recipe(recorded) != recipe(expected));
    }

    /** Identifies this change of the code, which all items of a map share. */
    String codeChange() {
        return Long.toHexString(recorded.codeHash() + recipe(recorded)) + ">"
                + Long.toHexString(expected.codeHash() + recipe(expected));
    }

    /** A changed body may capture more or fewer values than before, but no others in their place. */
    public boolean hasOtherValues() {
        if (!areComparable()) return false;
        List<Long> before = values(recorded);
        List<Long> now = values(expected);
        return !before.equals(now) && !(hasOtherCode() && (before.containsAll(now) || now.containsAll(before)));
    }

    /** Whether the values are equal but for the order of a set or a map. */
    boolean hasOtherOrder() {
        return areComparable()
                && values(recorded).equals(values(expected))
                && recorded.arguments().orElseThrow().order()
                        != expected.arguments().orElseThrow().order();
    }

    /** Says which value differs. The task must {@linkplain #hasOtherValues have other values}. */
    String ofValues(TaskCode code) {
        List<Long> before = values(recorded);
        List<Long> now = values(expected);
        String which = IntStream.range(0, now.size())
                .filter(i -> hasOtherCode()
                        ? !before.contains(now.get(i))
                        : i >= before.size() || !before.get(i).equals(now.get(i)))
                .mapToObj(code::describeValue)
                .findFirst()
                .orElse("the number of captured values");
        return which + " differs from the one with which the step has run";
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

    private static String describe(RunEvent.Step step) {
        return step.kind() == StepKind.SIGNAL
                ? "wait for signal " + step.detail()
                : step.kind().name().toLowerCase(Locale.ROOT);
    }
}
