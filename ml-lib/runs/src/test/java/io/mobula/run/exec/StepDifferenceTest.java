package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.log.RunEvent.Step;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StepDifferenceTest {
    private static Step task(long code, StepArguments arguments) {
        return new Step(StepKind.TASK, code, "", 0, Optional.of(arguments));
    }

    private static Step withValues(long code, Long... values) {
        return task(code, new StepArguments(0, 0, List.of(values)));
    }

    private static Step withRecipe(long code, long recipe) {
        return task(code, new StepArguments(recipe, 0, List.of()));
    }

    @Test
    void anEditedBodyMayCaptureMoreOrFewerValuesButNoOthers() {
        Step recorded = withValues(1, 10L, 20L);
        assertFalse(new StepDifference(recorded, withValues(2, 20L)).hasOtherValues());
        assertFalse(new StepDifference(recorded, withValues(2, 10L, 30L, 20L)).hasOtherValues());
        assertTrue(new StepDifference(recorded, withValues(2, 10L, 30L)).hasOtherValues());
    }

    @Test
    void namesEachFactThatDiffersButNoValueThatHasOnlyMoved() {
        Step recorded = withValues(1, 10L, 20L);
        var names = new FactNames("its code", List.of("rate", "size"));
        assertEquals(Optional.empty(), new StepDifference(recorded, recorded).ofBody(() -> names));
        assertEquals(
                Optional.of("rate has changed, size has changed"),
                new StepDifference(recorded, withValues(1, 20L, 10L)).ofBody(() -> names));
        assertEquals(
                Optional.of("its code has changed, size has changed"),
                new StepDifference(recorded, withValues(2, 20L, 30L)).ofBody(() -> names));
    }

    @Test
    void anUneditedBodyNeedsEachValueInItsPlace() {
        Step recorded = withValues(1, 10L, 20L);
        assertFalse(new StepDifference(recorded, withValues(1, 10L, 20L)).hasOtherValues());
        assertTrue(new StepDifference(recorded, withValues(1, 20L, 10L)).hasOtherValues());
        assertTrue(new StepDifference(recorded, withValues(1, 10L)).hasOtherValues());
    }

    @Test
    void aStepThatAnEarlyReleaseHasRecordedIsComparedOnlyByItsCode() {
        var recorded = new Step(StepKind.TASK, 1, "", 0);
        var unedited = new StepDifference(recorded, task(1, new StepArguments(5, 6, List.of(10L))));
        assertFalse(unedited.hasOtherCode());
        assertFalse(unedited.hasOtherValues());
        assertFalse(unedited.hasOtherOrder());
        assertTrue(new StepDifference(recorded, withValues(2)).hasOtherCode());
    }

    @Test
    void aStepThatIsNotComparedAcceptsAnyRecipeButKeepsItsOwnForTheCache() {
        Step first = task(1, new StepArguments(5, 0, List.of(), StepArguments.NOT_COMPARED));
        Step second = task(1, new StepArguments(6, 0, List.of(), StepArguments.NOT_COMPARED));
        assertFalse(new StepDifference(withRecipe(1, 4), first).hasOtherCode());
        assertFalse(StepDifference.code(first).equals(StepDifference.code(second)));
    }

    @Test
    void aWaitForAnotherSignalIsAnotherStepButASleepWithAnotherEndIsNot() {
        assertEquals(
                Optional.of("signal \"approve\" -> \"reject\""),
                new StepDifference(Step.local(StepKind.SIGNAL, "approve"), Step.local(StepKind.SIGNAL, "reject"))
                        .ofKind());
        assertEquals(
                Optional.empty(),
                new StepDifference(Step.until(StepKind.SLEEP, 100), Step.until(StepKind.SLEEP, 200)).ofKind());
    }

    /** A run stores this name when a retry accepts the change, and each later release must find it again. */
    @Test
    void aChangeOfCodeKeepsItsStoredName() {
        assertEquals("11>23", new StepDifference(withRecipe(0x10, 1), withRecipe(0x20, 3)).codeChange());
    }
}
