package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Message.CarriedBorrow;
import io.mobula.core.object.HeldRef.Registration;
import io.mobula.core.object.IncomingMessage.Stage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open messages that contain refs: the pins of outgoing ones (REF-1), the refs in incoming ones, and when incoming ones may be closed (REF-2). */
final class OpenMessages {
    private final RefTable table;
    private final Ownership ownership;
    private final HolderRules holderRules;

    final Map<MessageKey, List<RefKey>> outgoing = new LinkedHashMap<>();
    final Map<MessageKey, IncomingMessage> incoming = new LinkedHashMap<>();

    OpenMessages(RefTable table, Ownership ownership, HolderRules holderRules) {
        this.table = table;
        this.ownership = ownership;
        this.holderRules = holderRules;
    }

    void sent(RefEvent.MessageSent sent, RefEffects out) {
        ProcessId peer = sent.push().peer();
        if (table.deaths.isDead(peer)) {
            out.refused(sent.push());
            return;
        }
        pin(sent.push(), sent.refs());
        for (Dependency dependency : sent.dependencies()) {
            if (table.isOwn(dependency.ref())) table.own(dependency.ref()).copyAt(peer, dependency.outcome());
        }
    }

    private void pin(MessageKey key, List<RefKey> refs) {
        if (outgoing.put(key, refs) != null) throw new InvariantViolation("REF-1", key + " was sent twice");
        for (RefKey ref : refs) table.add(ref, Hold.PIN);
    }

    void unpin(MessageKey key) {
        List<RefKey> refs = outgoing.remove(key);
        if (refs == null) return; // the message contained no refs
        for (RefKey ref : refs) table.drop(ref, Hold.PIN);
    }

    void arrived(RefEvent.MessageArrived arrived, RefEffects out) {
        open(arrived.push(), arrived.refs(), out);
        for (Dependency dependency : arrived.dependencies()) {
            holderRules.learn(dependency.ref(), dependency.outcome().refsInside());
        }
    }

    private IncomingMessage open(MessageKey key, List<RefKey> brought, RefEffects out) {
        var refs = new ArrayList<RefKey>(brought.size());
        for (RefKey ref : brought) {
            if (table.usable(ref)) refs.add(ref);
            else table.unusable(ref, out);
        }
        var message = new IncomingMessage(key, refs);
        if (incoming.put(key, message) != null) throw new InvariantViolation("REF-1", key + " arrived twice");
        for (RefKey ref : refs) table.add(ref, Hold.COVER);
        return message;
    }

    void bodyEnded(RefEvent.BodyEnded ended, RefEffects out) {
        MessageKey push = ended.push();
        IncomingMessage message = incoming.get(push);
        for (RefKey ref : ended.kept()) {
            if (table.isDead(ref)) table.unusable(ref, out);
            table.add(ref, Hold.LOCAL);
        }
        boolean answered = !table.deaths.isDead(push.peer());
        if (answered) {
            List<RefKey> pinned = toPin(ended.outcome().refsInside(), message);
            if (!pinned.isEmpty()) pin(push.answer(), pinned);
        }
        if (message != null) end(message);
        else if (answered) out.mayAnswer(push, List.of());
    }

    void bounced(MessageKey push) {
        IncomingMessage message = incoming.get(push);
        if (message == null) return; // the push contained no refs
        message.bounced = true;
        end(message);
    }

    /** The refs in an answer that need a pin. Refs of other owners that came with the same call need none, because the caller pins them until the answer is acknowledged. */
    private List<RefKey> toPin(List<RefKey> returned, @Nullable IncomingMessage call) {
        if (returned.isEmpty() || call == null) return returned;
        var pinned = new ArrayList<RefKey>(returned.size());
        for (RefKey ref : returned) {
            if (table.isOwn(ref) || !call.brings(ref)) pinned.add(ref);
        }
        return pinned;
    }

    /** Handles a Result. If its host's death was handled after the task accepted the Result, only the value counts. */
    void resultArrived(RefEvent.ResultArrived arrived, RefEffects out) {
        boolean late = table.deaths.isDead(arrived.from());
        if (late && arrived.object().isEmpty()) return;
        MessageKey push = MessageKey.push(
                arrived.from(), arrived.result().task(), arrived.result().push());
        if (!late) for (CarriedBorrow borrow : arrived.result().kept()) ownership.carried(arrived.from(), borrow, out);
        List<RefKey> inside = arrived.result().outcome().refsInside();
        List<RefKey> brought = arrived.object().isEmpty() ? List.of() : newIn(inside);
        IncomingMessage message = inside.isEmpty() ? null : open(push.answer(), inside, out);
        if (late && message != null) orphan(message);
        for (RefKey ref : brought) table.broughtBy(ref, arrived.object().get());
        if (arrived.object().isPresent()) {
            ownership.sealed(arrived.object().get(), arrived.result().outcome(), out);
        }
        if (message != null) {
            end(message);
        } else {
            out.mayAck(push);
            unpin(push);
        }
    }

    /** The refs that this process did not know before. The others came from somewhere else first. */
    private List<RefKey> newIn(List<RefKey> refs) {
        return refs.isEmpty() ? refs : refs.stream().filter(table::isNew).toList();
    }

    void elementSent(RefEvent.ElementSent sent) {
        List<RefKey> pinned = toPin(sent.inside(), incoming.get(sent.push()));
        if (!pinned.isEmpty()) pin(sent.push().element(sent.index()), pinned);
    }

    void elementArrived(RefEvent.ElementArrived arrived, RefEffects out) {
        open(arrived.element(), arrived.inside(), out);
    }

    /** Closes the element if it is open. It is not if its sender was known to be dead when it arrived. */
    void elementEnded(MessageKey key) {
        IncomingMessage message = incoming.get(key);
        if (message != null) end(message);
    }

    private void end(IncomingMessage message) {
        if (message.stage != Stage.OPEN) throw new InvariantViolation("REF-2", message.key + " ended twice");
        message.become(Stage.ENDED);
        table.touched(message);
    }

    /** Closes an ended message when all own holds on its refs are registered, or can be registered by the answer. */
    void review(IncomingMessage message, RefEffects out) {
        if (message.stage != Stage.ENDED) return;
        boolean carries = message.key.kind() == MessageKey.Kind.PUSH && !message.orphan() && !message.bounced;
        if (!holderRules.registered(message.refs, message, ref -> carries && carriable(message, ref), out)
                || !holderRules.registered(message.adopted, message, _ -> false, out)) {
            return;
        }
        message.become(Stage.CLOSED);
        incoming.remove(message.key);
        if (!message.orphan()) {
            switch (message.key.kind()) {
                case PUSH -> {
                    if (!message.bounced) out.mayAnswer(message.key, carried(message));
                }
                case RESULT -> {
                    out.mayAck(message.key.question());
                    unpin(message.key.question());
                }
                case ELEMENT -> out.mayAck(message.key);
            }
        }
        for (RefKey ref : message.refs) table.drop(ref, message.brought);
        for (RefKey ref : message.adopted) table.drop(ref, Hold.ORPHAN);
    }

    private static boolean carriable(IncomingMessage message, HeldRef ref) {
        return ref.registration == Registration.NONE
                && ref.key.owner().equals(message.key.peer())
                && message.brings(ref.key);
    }

    private List<CarriedBorrow> carried(IncomingMessage message) {
        var borrows = new ArrayList<CarriedBorrow>(0);
        for (RefKey key : message.refs) {
            HeldRef ref = table.held.get(key);
            if (ref != null && ref.ownHeld() && ref.registration == Registration.NONE)
                borrows.add(holderRules.carry(ref));
        }
        return List.copyOf(borrows);
    }

    /** Handles a death: the dead process's messages become orphans, and so do refs that came in values it owned. Call this while the table still has these values. */
    void died(ProcessId dead) {
        for (IncomingMessage message : incoming.values()) {
            if (message.key.peer().equals(dead)) orphan(message);
            adoptValuesOf(dead, message);
            if (message.stage == Stage.ENDED) table.touched(message);
        }
    }

    private void orphan(IncomingMessage message) {
        message.brought = Hold.ORPHAN;
        for (RefKey ref : message.refs) {
            table.add(ref, Hold.ORPHAN);
            table.drop(ref, Hold.COVER);
        }
    }

    private void adoptValuesOf(ProcessId dead, IncomingMessage message) {
        var roots = new ArrayList<>(message.refs);
        roots.addAll(message.adopted);
        holderRules.eachWithin(roots, value -> {
            if (!value.key.owner().equals(dead)) return;
            for (RefKey inner : value.inside()) {
                if (!table.isDead(inner) && message.adopted.add(inner)) table.add(inner, Hold.ORPHAN);
            }
        });
    }

    void settle() {
        for (MessageKey key : List.copyOf(outgoing.keySet())) {
            if (table.deaths.isSettled(key.peer())) unpin(key);
        }
    }
}
