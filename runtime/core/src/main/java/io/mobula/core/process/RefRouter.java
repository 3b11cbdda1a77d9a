package io.mobula.core.process;

import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.MessageKey;
import io.mobula.core.object.RefEffects;
import io.mobula.core.object.RefEvent;
import io.mobula.core.object.References;
import io.mobula.core.owner.LineageEvent;
import io.mobula.core.owner.TaskEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Routes the effects of {@link References} to other parts of the core, to other processes, and to
 * {@link ProcessEffects}. Keeps the answers and acknowledgements that may leave only when their refs are registered.
 */
final class RefRouter extends Router implements RefEffects {
    private final References references;
    private final Map<MessageKey, HostedTask> answers = new HashMap<>();
    private final Map<MessageKey, Message.ToHost> acks = new HashMap<>();
    /** The dependencies that are being resolved again, by token. The tokens are negative; those of the shell are positive. */
    private final Map<Long, Dependent> dependents = new HashMap<>();

    private long lastToken;

    private record Dependent(long task, int index) {}

    RefRouter(References references, ProcessCore core, ProcessEffects effects) {
        super(core, effects);
        this.references = references;
    }

    void handle(RefInput input) {
        switch (input) {
            case RefInput.Fact(RefEvent.Died died) -> {
                answers.keySet().removeIf(key -> key.peer().equals(died.process()));
                acks.keySet().removeIf(key -> key.peer().equals(died.process()));
            }
            case RefInput.Fact(RefEvent.Escaped(RefKey ref)) -> {
                if (references.owns(ref)) return; // two threads let it escape at once
            }
            case RefInput.Fact _ -> {}
            case RefInput.Resolving(long task, int index, RefEvent.ResolveWanted wanted) -> {
                dependents.put(--lastToken, new Dependent(task, index));
                references.handle(new RefEvent.ResolveWanted(wanted.ref(), lastToken), this);
                return;
            }
            case RefInput.Answering(HostedTask task, RefEvent.BodyEnded ended) -> waits(answers, ended.push(), task);
            case RefInput.Acknowledging(ProcessId host, Message.ResultAck ack, RefEvent.ResultArrived _) ->
                waits(acks, MessageKey.push(host, ack.task(), ack.push()), ack);
            case RefInput.Keeping(ProcessId _, Message.Kept kept, RefEvent.ElementEnded ended) ->
                waits(acks, ended.element(), kept);
        }
        references.handle(input.event(), this);
    }

    private <T> void waits(Map<MessageKey, T> line, MessageKey key, T answer) {
        if (!references.isDead(key.peer())) line.put(key, answer);
    }

    void validate() {
        references.validate();
    }

    boolean isQuiet() {
        return references.isEmpty() && answers.isEmpty() && acks.isEmpty() && dependents.isEmpty();
    }

    @Override
    public void mayAnswer(MessageKey push, List<Message.CarriedBorrow> carried) {
        HostedTask task = answers.remove(push);
        if (task != null) core.host.accept(new HostEvent.AnswerCleared(task, carried));
    }

    @Override
    public void mayAck(MessageKey push) {
        Message.ToHost ack = acks.remove(push);
        if (ack != null) core.send(push.peer(), ack);
    }

    /** Does nothing: messages to dead processes are dropped, and the task's shard is told of the death separately. */
    @Override
    public void refused(MessageKey push) {}

    @Override
    public void resolved(long token, Outcome outcome) {
        if (token > 0) {
            effects.resolved(token, outcome);
            return;
        }
        Dependent dependent = dependents.remove(token);
        if (dependent != null)
            core.tasks.tell(new TaskEvent.DependencyEnded(dependent.task(), dependent.index(), outcome));
    }

    @Override
    public void lost(RefKey ref, Optional<ProcessId> at) {
        core.lineage.accept(new LineageEvent.Lost(ref, at));
    }

    @Override
    public void innerRefDied(RefKey value, RefKey lost) {
        core.lineage.accept(new LineageEvent.InnerRefDied(value, lost));
    }

    /** Announces the replacement of a ref. Owned tasks learn of it before any event about the new ref. */
    @Override
    public void refReplaced(RefKey ref, Optional<RefKey> replacement) {
        core.tasks.tellAll(new TaskEvent.RefReplaced(ref, replacement));
        effects.refReplaced(ref, replacement);
    }

    @Override
    public void storedFreed(RefKey ref) {
        core.lineage.accept(new LineageEvent.Freed(ref.run()));
    }

    /** Does nothing: a reader learns of the owner's death when it asks for the value. */
    @Override
    public void ownerDied(RefKey ref) {}

    /** Does nothing: a reader learns that the value was freed when it asks for it. */
    @Override
    public void wasFreed(RefKey ref) {}

    @Override
    public String toString() {
        return references.toString();
    }
}
