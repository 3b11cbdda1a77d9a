package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.AttachedRuns;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.DryStart;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import io.mobula.workflow.IfChanged;
import java.util.Locale;
import java.util.Optional;

/**
 * The choice that the option {@code --if-changed} of a retry has made for the saved sweep or training run of a step.
 *
 * @param retry the number of the retry of the step's run, from 1. The choice holds for no other
 */
@StoredRecord(101)
public record ChosenChange(@Field(1) int retry, @Field(2) IfChanged choice) implements RunData.Item {
    private static final String SLOT = "if-changed";

    /** No retry has this number. */
    private static final int WITHDRAWN = -1;

    /** Reads the value of the option {@code --if-changed}. */
    public static IfChanged parse(String word) {
        return switch (word) {
            case "stop" -> IfChanged.STOP;
            case "keep" -> IfChanged.KEEP;
            case "repeat" -> IfChanged.REPEAT;
            default ->
                throw new IllegalArgumentException(
                        "--if-changed takes stop, keep or repeat, and not '" + PrintableText.of(word) + "'");
        };
    }

    /** Calls the retry of a run, with the choice. Throws {@code IllegalArgumentException} if it would have no effect. */
    public static void retryWith(Mobula mobula, String run, Optional<IfChanged> choice, Runnable retry) {
        if (choice.isEmpty()) {
            retry.run();
            return;
        }
        RunStorage storage = RunStorage.of(mobula);
        var runs = new AttachedRuns(mobula, storage);
        if (runs.children(run).isEmpty())
            throw new IllegalArgumentException("No step of run " + run
                    + " has a saved sweep or training run, so --if-changed has no effect. Leave it out");
        // A run that has not ended refuses the retry, and may still need its present choice.
        boolean hasEnded = runs.store()
                .find(run)
                .filter(found -> found.summary().state().hasEnded())
                .isPresent();
        if (DryStart.isOn() || !hasEnded) {
            retry.run();
            return;
        }
        int before = retries(runs, run);
        new ChosenChange(before + 1, choice.get()).saveInChildren(storage, runs, run);
        try {
            retry.run();
        } catch (RuntimeException refusal) {
            // Otherwise the next retry would get the choice of this one.
            if (retries(runs, run) == before)
                new ChosenChange(WITHDRAWN, choice.get()).saveInChildren(storage, runs, run);
            throw refusal;
        }
    }

    private void saveInChildren(RunStorage storage, AttachedRuns runs, String run) {
        for (RunStore.Stored child : runs.children(run)) {
            Transaction change = child.ifUnchanged();
            new RunData(storage, child.summary().id()).put(change, SLOT, this);
            var _ = runs.store().journal().commit(change);
        }
    }

    /** The choice of the command for this retry, or else that of the program. */
    public static IfChanged orElse(FoundRun saved, IfChanged ofProgram) {
        return ofCommand(saved).orElse(ofProgram);
    }

    /**
     * Whether a repeated step continues its earlier run. A program's {@code KEEP} does not count, because no edit of
     * the code would then have an effect.
     */
    static boolean continues(FoundRun earlier, IfChanged ofProgram) {
        return ofCommand(earlier).map(choice -> choice != IfChanged.STOP).orElse(ofProgram == IfChanged.REPEAT);
    }

    private static Optional<IfChanged> ofCommand(FoundRun saved) {
        // The retry of a dry run is not stored, so a stored choice is that of the retry before.
        if (DryStart.isOn()) return DryStart.ifChanged().map(IfChanged::valueOf);
        return saved.runOfStep()
                .flatMap(parent -> saved.data()
                        .get(SLOT, ChosenChange.class)
                        .filter(chosen -> chosen.retry == retries(saved.runs(), parent)))
                .map(ChosenChange::choice);
    }

    /** Says how the user makes this choice for a saved run. */
    public static String spelling(FoundRun saved, IfChanged choice) {
        String word = choice.name().toLowerCase(Locale.ROOT);
        return saved.runOfStep()
                .map(parent -> "`mobula runs retry " + parent + " --if-changed " + word
                        + "`, or in the step `if-changed: " + word + "` or " + spelling(choice))
                .orElse(spelling(choice));
    }

    /**
     * The first line of the answer to {@code mobula preview} for saved work that has changed.
     *
     * @param code the error code of a start without a choice
     * @param work the changed work, such as {@code 2 of 8 saved trials}
     */
    public static String preview(String subject, IfChanged choice, String code, String work) {
        return subject
                + switch (choice) {
                    case STOP ->
                        " would stop with " + code + ". With the choice to repeat, it would discard " + work + ":";
                    case KEEP -> " would keep " + work + " despite these changes:";
                    case REPEAT -> " would discard " + work + ", and run again:";
                };
    }

    public static String spelling(IfChanged choice) {
        return "ifChanged(IfChanged." + choice + ")";
    }

    private static int retries(AttachedRuns runs, String run) {
        return runs.store().commands(run).restarts().size();
    }
}
