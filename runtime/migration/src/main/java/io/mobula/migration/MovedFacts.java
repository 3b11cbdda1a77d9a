package io.mobula.migration;

import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Moves the facts that had no field in {@code bab90e384} into their fields. Release 0.5.0 wrote both forms, and there the
 * field counts.
 */
final class MovedFacts {
    private static final int BEGAN = 1;
    private static final int FAILED = 4;
    private static final int STEP_KIND = 1;
    private static final Set<Long> SLEEP_AND_LIMIT = Set.of(2L, 5L);

    private MovedFacts() {}

    static Fields reveal(int kind, Fields record) {
        return switch (kind) {
            case Kinds.ENDING -> record.change(2, failed -> failed.change(1, MovedFacts::inFailure));
            case Kinds.EVENT_BATCH -> record.change(1, MovedFacts::inEvent);
            case Kinds.CAUSE -> CauseDetails.revealInterval(record);
            case Kinds.SOURCE_FILES -> VariablePaths.reveal(record);
            case Kinds.WAITING_CAUSE -> record.change(1, pending -> pending.change(5, CauseDetails::revealInterval));
            default -> record;
        };
    }

    private static Fields inEvent(Fields event) {
        UnaryOperator<Fields> inStep =
                step -> SLEEP_AND_LIMIT.contains(step.number(STEP_KIND)) ? StepDetails.revealEnd(step) : step;
        return event.change(BEGAN, began -> began.change(2, inStep))
                .change(FAILED, failed -> failed.change(2, MovedFacts::inFailure));
    }

    private static Fields inFailure(Fields failure) {
        return failure.change(4, ExitSentence::reveal);
    }
}
