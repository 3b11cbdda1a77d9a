package io.mobula.core.host;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.Work;
import java.util.List;

/** Makes hosted tasks for the tests of other packages. */
public final class HostedTasks {
    private HostedTasks() {}

    /** A task that belongs to no host and has no shape. */
    public static HostedTask of(long number, Work work) {
        ProcessId owner = ProcessId.driver(1);
        var push = new Message.Push(
                number,
                1,
                new TaskId(0, number),
                owner,
                1,
                1,
                Precedence.NORMAL,
                Lifetime.JOB,
                List.of(),
                List.of(),
                Long.MAX_VALUE,
                work);
        return new HostedTask(owner, push, null, 0);
    }
}
