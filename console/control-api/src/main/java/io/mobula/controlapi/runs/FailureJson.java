package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.Failure;
import java.util.Optional;

/** The schema {@code RunFailure}. */
record FailureJson(
        Optional<String> step,
        String reason,
        String message,
        Optional<String> plainMessage,
        String lastLine,
        Optional<String> stack) {
    static FailureJson of(Failure failure) {
        return new FailureJson(
                Texts.unlessEmpty(failure.step()),
                Texts.word(failure.reason()),
                failure.message(),
                OwnFailures.plainMessage(failure),
                ErrorLines.last(ErrorLines.abridge(OwnFailures.message(failure)), failure),
                Texts.unlessEmpty(failure.thrown().stack()));
    }
}
