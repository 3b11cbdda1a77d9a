package io.mobula.tune;

import io.mobula.api.spi.AddedField;
import io.mobula.tune.earlier.EarlierCalls;
import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.request.SweepAnswer;
import java.util.Optional;

/**
 * The sweep's reply to a report or a request.
 *
 * @param iteration identifies the report, because the reply to a repeated one may come when the trial has already continued. For a request, see {@link EarlierCalls}
 * @param reason why the trial must end; empty if it continues
 * @param answer present for a request after which the trial continues
 * @param request the number of the request; 0 for a report, and from an earlier release
 */
record Reply(
        int trial,
        int run,
        int iteration,
        Verdict verdict,
        String reason,
        @AddedField Optional<SweepAnswer> answer,
        @AddedField int request) {
    enum Verdict {
        GO_ON,
        END
    }

    Reply(TaskId task, TrialCall call, Optional<String> end) {
        this(task, call, end, Optional.empty());
    }

    Reply(int trial, int run, int iteration, Verdict verdict, String reason) {
        this(trial, run, iteration, verdict, reason, Optional.empty());
    }

    Reply(int trial, int run, int iteration, Verdict verdict, String reason, Optional<SweepAnswer> answer) {
        this(trial, run, iteration, verdict, reason, answer, 0);
    }

    Reply(TaskId task, TrialCall call, SweepAnswer answer) {
        this(task, call, Optional.empty(), Optional.of(answer));
    }

    private Reply(TaskId task, TrialCall call, Optional<String> end, Optional<SweepAnswer> answer) {
        this(
                task.trial(),
                task.run(),
                EarlierCalls.write(call),
                end.isEmpty() ? Verdict.GO_ON : Verdict.END,
                end.orElse(""),
                answer,
                call.kind() == TrialCall.Kind.REQUEST ? call.number() : 0);
    }

    TrialCall call() {
        return request > 0 ? TrialCall.request(request) : EarlierCalls.read(iteration);
    }
}
