package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.AttachedRuns;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.DryStart;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import io.mobula.workflow.IfChanged;
import java.util.List;
import java.util.Locale;

/**
 * The choice that {@code mobula runs retry --if-changed} has made for the saved sweep or training run of a step.
 *
 * @param retry the number of the retry of the step's run, from 1. The choice holds for no other
 */
@StoredRecord(101)
public record ChosenChange(@Field(1) int retry, @Field(2) IfChanged choice) implements RunData.Item {
    private static final String SLOT = "if-changed";

    /** Makes the choice for the next retry of a run. Throws {@code IllegalArgumentException} if it would have no effect. */
    public static void setForNextRetry(Mobula mobula, String run, IfChanged choice) {
        RunStorage storage = RunStorage.of(mobula);
        var runs = new AttachedRuns(mobula, storage);
        List<RunStore.Stored> saved = runs.children(run);
        if (saved.isEmpty())
            throw new IllegalArgumentException("No step of run " + run
                    + " has a saved sweep or training run, so --if-changed has no effect. Leave it out");
        if (DryStart.isOn()) return;
        var chosen = new ChosenChange(retries(runs, run) + 1, choice);
        for (RunStore.Stored child : saved) {
            Transaction change = child.ifUnchanged();
            new RunData(storage, child.summary().id()).put(change, SLOT, chosen);
            var _ = runs.store().journal().commit(change);
        }
    }

    /** The choice of the command for this retry, or else that of the program. */
    public static IfChanged orElse(FoundRun saved, IfChanged ofProgram) {
        // The retry of a dry run is not stored, so a stored choice is that of the retry before.
        if (DryStart.isOn()) return DryStart.ifChanged().map(IfChanged::valueOf).orElse(ofProgram);
        return AttachedRuns.parent(saved.whenFound())
                .flatMap(parent -> saved.data()
                        .get(SLOT, ChosenChange.class)
                        .filter(chosen -> chosen.retry == retries(saved.runs(), parent)))
                .map(ChosenChange::choice)
                .orElse(ofProgram);
    }

    /** Says how the user makes this choice for a saved run. */
    public static String spelling(FoundRun saved, IfChanged choice) {
        String word = choice.name().toLowerCase(Locale.ROOT);
        return AttachedRuns.parent(saved.whenFound())
                .map(parent -> "`mobula runs retry " + parent + " --if-changed " + word
                        + "`, or in the step `if-changed: " + word + "` or " + spelling(choice))
                .orElse(spelling(choice));
    }

    /**
     * The first line of the answer to {@code --dry-run} for saved work that has changed.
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
