package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.ResultAck.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Pushes to unreachable hosts, whose tasks have moved elsewhere (TASK-12). Such a push may still arrive and run. So it
 * keeps its credit and the pins of its refs until its host answers or dies, even if its task has ended.
 */
final class AbandonedPushes {
    /** A host has at most one open push of a task (TASK-2). */
    private record Key(ProcessId host, long task) {}

    /** @param next a later attempt that was assigned to the same host, and waits for the answer */
    private record Push(OwnedTask task, int number, Optional<OwnedTask> next) {}

    private final Map<Key, Push> pushes = new LinkedHashMap<>();
    private final TaskEffects out;

    AbandonedPushes(TaskEffects out) {
        this.out = out;
    }

    int size() {
        return pushes.size();
    }

    /** Abandons the task's current push. The host gets the cancel when it is reached again. */
    void add(OwnedTask task, ProcessId host) {
        pushes.put(new Key(host, task.number), new Push(task, task.push, Optional.empty()));
        out.send(host, new Message.Cancel(task.number, task.push, false));
    }

    /** Whether the host still has an abandoned push of this task. If so, the task is queued again when that has ended. */
    boolean holdsBack(OwnedTask task, ProcessId host) {
        if (pushes.isEmpty()) return false;
        Push open = pushes.computeIfPresent(
                new Key(host, task.number), (_, push) -> new Push(push.task(), push.number(), Optional.of(task)));
        return open != null;
    }

    /** Drops the result of an abandoned push. Returns false for other results. */
    boolean answered(ProcessId host, Message.Result result) {
        Push push = remove(new Key(host, result.task()), result.push());
        if (push == null) return false;
        out.acknowledge(push.task(), host, result, Verdict.STALE);
        out.pushAnswered(push.task(), host);
        queueNext(push);
        return true;
    }

    void refused(ProcessId host, Message.Refused refused) {
        Push push = remove(new Key(host, refused.task()), refused.push());
        if (push == null) return;
        out.pushRefused(push.task(), host, refused);
        out.pushEnded(push.task(), host);
        queueNext(push);
    }

    /** Forgets the pushes to a dead host. Their credits and pins end with the host. */
    void died(ProcessId host) {
        for (Key key : List.copyOf(pushes.keySet())) if (key.host().equals(host)) queueNext(pushes.remove(key));
    }

    private @Nullable Push remove(Key key, int number) {
        Push push = pushes.get(key);
        return push != null && push.number() == number ? pushes.remove(key) : null;
    }

    private void queueNext(Push ended) {
        ended.next().filter(task -> task.state == OwnedTask.State.QUEUED).ifPresent(out::queue);
    }
}
