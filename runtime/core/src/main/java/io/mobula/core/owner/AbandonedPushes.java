package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.ResultAck.Verdict;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Pushes to unreachable hosts, whose tasks have moved elsewhere (TASK-12). Such a push may still arrive and run. So it
 * keeps its credit and the pins of its refs until its host answers or dies, even if its task has ended.
 */
final class AbandonedPushes {
    private record Key(ProcessId host, long task, int push) {}

    private final Map<Key, OwnedTask> pushes = new LinkedHashMap<>();
    private final TaskEffects out;

    AbandonedPushes(TaskEffects out) {
        this.out = out;
    }

    int size() {
        return pushes.size();
    }

    /** Abandons the task's current push. The host gets the cancel when it is reached again. */
    void add(OwnedTask task, ProcessId host) {
        pushes.put(new Key(host, task.number, task.push), task);
        out.send(host, new Message.Cancel(task.number, task.push, false));
    }

    /** Drops the result of an abandoned push. Returns false for other results. */
    boolean answered(ProcessId host, Message.Result result) {
        OwnedTask task = pushes.remove(new Key(host, result.task(), result.push()));
        if (task == null) return false;
        out.acknowledge(task, host, result, Verdict.STALE);
        out.pushAnswered(task, host);
        return true;
    }

    void refused(ProcessId host, Message.Refused refused) {
        OwnedTask task = pushes.remove(new Key(host, refused.task(), refused.push()));
        if (task == null) return;
        out.pushRefused(task, host, refused);
        out.pushEnded(task, host);
    }

    /** Forgets the pushes to a dead host. Their credits and pins end with the host. */
    void died(ProcessId host) {
        pushes.keySet().removeIf(key -> key.host().equals(host));
    }
}
