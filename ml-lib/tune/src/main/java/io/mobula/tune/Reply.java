package io.mobula.tune;

import io.mobula.tune.exec.TaskId;
import java.util.Optional;

/**
 * The sweep's reply to a report.
 *
 * @param iteration the iteration of the report. It identifies the report, because the reply to a repeated one may come when the trial has already continued
 * @param reason why the trial must end; empty if it continues
 */
record Reply(int trial, int run, int iteration, Verdict verdict, String reason) {
    enum Verdict {
        GO_ON,
        END
    }

    Reply(TaskId task, int iteration, Optional<String> end) {
        this(task.trial(), task.run(), iteration, end.isEmpty() ? Verdict.GO_ON : Verdict.END, end.orElse(""));
    }
}
