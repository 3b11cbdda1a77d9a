package io.mobula.tune;

import io.mobula.api.spi.AddedField;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.request.SweepAnswer;
import java.util.Optional;

/**
 * The sweep's reply to a report or a request.
 *
 * @param iteration the iteration of the report, or the call of the request. It identifies the report, because the reply to a repeated one may come when the trial has already continued
 * @param reason why the trial must end; empty if it continues
 * @param answer present for a request after which the trial continues
 */
record Reply(
        int trial,
        int run,
        int iteration,
        Verdict verdict,
        String reason,
        @AddedField Optional<SweepAnswer> answer) {
    enum Verdict {
        GO_ON,
        END
    }

    Reply(TaskId task, int iteration, Optional<String> end) {
        this(task.trial(), task.run(), iteration, end.isEmpty() ? Verdict.GO_ON : Verdict.END, end.orElse(""));
    }

    Reply(int trial, int run, int iteration, Verdict verdict, String reason) {
        this(trial, run, iteration, verdict, reason, Optional.empty());
    }

    Reply(TaskId task, int call, SweepAnswer answer) {
        this(task.trial(), task.run(), call, Verdict.GO_ON, "", Optional.of(answer));
    }
}
