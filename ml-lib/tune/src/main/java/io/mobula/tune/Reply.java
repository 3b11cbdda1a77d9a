package io.mobula.tune;

import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.request.SweepAnswer;
import java.util.Optional;

/**
 * The sweep's reply to a report or a request.
 *
 * @param call identifies the report or the request, because the reply to a repeated one may come when the trial has already continued
 * @param reason why the trial must end; empty if it continues
 * @param answer present for a request after which the trial continues
 */
record Reply(int trial, int run, TrialCall call, Verdict verdict, String reason, Optional<SweepAnswer> answer) {
    enum Verdict {
        GO_ON,
        END
    }

    Reply(TaskId task, TrialCall call, Optional<String> end) {
        this(
                task.trial(),
                task.run(),
                call,
                end.isEmpty() ? Verdict.GO_ON : Verdict.END,
                end.orElse(""),
                Optional.empty());
    }

    Reply(TaskId task, TrialCall call, SweepAnswer answer) {
        this(task.trial(), task.run(), call, Verdict.GO_ON, "", Optional.of(answer));
    }
}
