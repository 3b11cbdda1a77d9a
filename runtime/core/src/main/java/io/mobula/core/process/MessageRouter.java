package io.mobula.core.process;

import io.mobula.core.host.HostEvent;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.object.MessageKey;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.place.PlaceEvent;

/** Turns messages of other processes into events for the aggregates of this one. */
record MessageRouter(ProcessCore core, ProcessEffects effects) {
    void route(ProcessId from, Message message) {
        switch (message) {
            case Message.Declare declare -> core.host.accept(new HostEvent.Declared(from, declare));
            case Message.Bind bind -> core.host.accept(new HostEvent.Bound(from, bind));
            case Message.Push push -> pushed(from, push);
            case Message.Taken taken -> core.host.accept(new HostEvent.TakenArrived(from, taken));
            case Message.Kept(long task, int push, long index) ->
                core.refs.accept(new RefEvent.KeptArrived(MessageKey.element(from, task, push, index)));
            case Message.Emit emit -> core.tasks.of(emit.task()).accept(new TaskEvent.EmitArrived(from, emit));
            case Message.Cancel cancel -> core.host.accept(new HostEvent.CancelArrived(from, cancel));
            case Message.ResultAck ack -> core.host.accept(new HostEvent.AckArrived(from, ack));
            case Message.Result result ->
                core.tasks.of(result.task()).accept(new TaskEvent.ResultArrived(from, result));
            case Message.Refused refused ->
                core.tasks.of(refused.task()).accept(new TaskEvent.RefusedArrived(from, refused));
            case Message.Grant(int shape, int credits) ->
                core.placer.accept(new PlaceEvent.WindowChanged(from, shape, credits));
            case Message.Revoke(int shape, int credits) ->
                core.placer.accept(new PlaceEvent.WindowChanged(from, shape, -credits));
            case Message.Load(int thousandths) -> core.placer.accept(new PlaceEvent.LoadReported(from, thousandths));
            case Message.Recall recall -> core.host.accept(new HostEvent.RecallArrived(from, recall));
            case Message.StartExecutor(ProcessId job) -> effects.startExecutor(job);
            case Message.Prepare _ -> effects.prepare(() -> core.send(from, new Message.Prepared()));
            case Message.Prepared _ -> core.placer.accept(new PlaceEvent.Prepared(from));
            case Message.CancelRequest(RefKey ref, boolean alone) -> effects.unwanted(ref, alone);
            case Message.AboutRefs about -> core.refs.accept(new RefEvent.AboutRefsArrived(from, about));
        }
    }

    /**
     * Passes a pushed task to the host, and its refs to the reference table. The clock is read only for a task with a
     * deadline.
     */
    private void pushed(ProcessId from, Message.Push push) {
        if (!push.refs().isEmpty() && !from.equals(core.self())) {
            core.refs.accept(new RefEvent.MessageArrived(
                    MessageKey.push(from, push.task(), push.push()), push.refs(), push.dependencies()));
        }
        core.host.accept(
                new HostEvent.PushArrived(from, push, push.budgetNanos() == Long.MAX_VALUE ? 0 : effects.nowNanos()));
    }
}
