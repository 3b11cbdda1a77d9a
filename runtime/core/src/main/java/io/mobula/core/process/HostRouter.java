package io.mobula.core.process;

import io.mobula.core.host.HostEffects;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.MessageKey;
import io.mobula.core.object.RefEvent;
import io.mobula.core.place.PlaceEvent;
import java.util.List;

/**
 * Routes the effects of {@link io.mobula.core.host.HostTasks} to other parts of the core, to other processes, and to
 * {@link ProcessEffects}.
 */
final class HostRouter extends Router implements HostEffects {
    /** Lets the task's answer be sent once its refs are registered; at once if this process owns the task. */
    HostRouter(ProcessCore core, ProcessEffects effects) {
        super(core, effects);
    }

    @Override
    public void clearAnswer(HostedTask task, Outcome outcome) {
        if (task.owner.equals(core.self())) {
            core.host.accept(new HostEvent.AnswerCleared(task, List.of()));
            return;
        }
        var ended = new RefEvent.BodyEnded(key(task.owner, task.push), List.of(), outcome);
        core.references.accept(new RefInput.Answering(task, ended));
    }

    private static MessageKey key(ProcessId owner, Message.Push push) {
        return MessageKey.push(owner, push.task(), push.push());
    }

    /**
     * Sends a stream element to the task's owner. For an element that this process emits to itself, the holds stay
     * until the owner's side has taken it.
     */
    @Override
    public void emit(HostedTask task, Message.Emit emit) {
        List<RefKey> inside = emit.outcome().refsInside();
        if (!inside.isEmpty() && !task.owner.equals(core.self())) {
            core.refs.accept(new RefEvent.ElementSent(key(task.owner, task.push), emit.index(), inside));
            letGo(inside);
        }
        core.send(task.owner, emit);
    }

    private void letGo(List<RefKey> refs) {
        for (RefKey ref : refs) core.refs.accept(new RefEvent.LocalHoldDropped(ref));
    }

    @Override
    public void dropElement(Outcome element) {
        if (element instanceof Outcome.Stored stored) effects.drop(List.of(stored.copy()));
        letGo(element.refsInside());
    }

    @Override
    public void refuse(ProcessId owner, Message.Push push, Message.Refused.Reason reason) {
        close(owner, push);
        core.send(owner, new Message.Refused(push.task(), push.push(), reason));
    }

    @Override
    public void missed(ProcessId owner, Message.Push push, List<RefKey> arguments) {
        close(owner, push);
        core.send(
                owner,
                new Message.Refused(push.task(), push.push(), Message.Refused.Reason.ARGUMENT_MISSED, arguments));
    }

    private void close(ProcessId owner, Message.Push push) {
        if (push.refs().isEmpty() || owner.equals(core.self())) return;
        core.refs.accept(new RefEvent.Bounced(key(owner, push)));
    }

    @Override
    public void closeOrphan(HostedTask task) {
        close(task.owner, task.push);
    }

    @Override
    public void acknowledged(HostedTask task) {
        if (task.answerHasRefs() && !task.owner.equals(core.self()))
            core.refs.accept(new RefEvent.ResultAckArrived(key(task.owner, task.push)));
    }

    @Override
    public void creditsFree(int shape, int count) {
        core.placer.accept(new PlaceEvent.CreditsReturned(core.self(), shape, count));
    }

    @Override
    public void dropStored(HostedTask task, Message.Result result) {
        if (result.outcome() instanceof Outcome.Stored stored) effects.drop(List.of(stored.copy()));
    }
}
