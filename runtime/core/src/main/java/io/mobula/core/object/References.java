package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps track of all references of one process (REF-0 to REF-13): refs that it owns and has shared, refs that it holds of other owners, open messages that contain refs, and handled deaths.
 *
 * <p>A ref that came with a task stays usable in the host process until the body ends. It stays longer if the table has another hold on it: a local hold, an open message that forwards it, an
 * own value that contains it, or the answer that returns it. If user code keeps a ref longer without such a hold, the object may be freed. The code then gets an error, never another value.
 *
 * <p><b>Thread safety:</b> none; one thread at a time. <b>Cost:</b> a ref in a message costs a map look-up when the message is sent and one when it is closed. A death costs a pass over the
 * tables.
 */
public final class References {
    /** The confirmation of a leaving process that covers all deaths, including future ones. */
    public static final long ALL_DEATHS = Long.MAX_VALUE;

    private final RefTable table;
    private final Ownership ownership;
    private final Replicas replicas;
    private final CopyRecovery copyRecovery;
    private final HolderRules holderRules;
    private final OpenMessages messages;
    private final ReplacementRefs replacements;
    private final EventHistory story = new EventHistory();

    /** True after this process was itself declared dead. Other processes ignore it, so it sends nothing more. */
    private boolean ended;

    public References(ProcessId self) {
        table = new RefTable(self);
        replicas = new Replicas(table);
        ownership = new Ownership(table, replicas);
        copyRecovery = new CopyRecovery(table, ownership, replicas);
        holderRules = new HolderRules(table);
        messages = new OpenMessages(table, ownership, holderRules);
        replacements = new ReplacementRefs(table, ownership, holderRules);
    }

    /** Handles one event. All resulting orders have been given when this returns. */
    public void handle(RefEvent event, RefEffects out) {
        if (ended) return;
        story.add(event);
        try {
            take(event, out);
            if (ended) return;
            reviewAll(out);
            if (event instanceof RefEvent.Died) table.deaths.handledUpTo(table.numbers.last());
            if (table.deaths.mayConfirm(table.numbers)) out.shell().confirm(table.deaths.confirm());
            if (!table.deaths.settle()) return;
            settle();
            reviewAll(out);
        } catch (InvariantViolation violation) {
            throw story.of(violation, table.self);
        }
    }

    /** Checks all numbered invariants of the package. Costs a pass over all tables. */
    public void validate() {
        if (ended) return;
        try {
            new RefInvariants(table, messages).check();
            replicas.validate();
        } catch (InvariantViolation violation) {
            throw story.of(violation, table.self);
        }
    }

    /** Whether this own ref is in the table. */
    public boolean owns(RefKey ref) {
        return table.owned.containsKey(ref);
    }

    /** Whether this process has handled the death of the peer. Nothing is sent to it, and no answer of it is expected. */
    public boolean isDead(ProcessId peer) {
        return table.deaths.isDead(peer);
    }

    /** Whether no ref is held or owned and no message is open. */
    public boolean isEmpty() {
        if (ended) return true;
        return table.owned.isEmpty()
                && table.held.isEmpty()
                && table.heldOwners().isEmpty()
                && table.deadOwnerRefs.isEmpty()
                && table.origins.counts().isEmpty()
                && messages.outgoing.isEmpty()
                && messages.incoming.isEmpty()
                && replicas.isEmpty();
    }

    @Override
    public String toString() {
        return table.self + " owns " + table.owned.keySet() + ", has " + table.held.keySet() + ", sent "
                + messages.outgoing.keySet() + ", got " + messages.incoming.keySet();
    }

    private void take(RefEvent event, RefEffects out) {
        switch (event) {
            case RefEvent.Escaped escaped -> ownership.escaped(escaped.ref());
            case RefEvent.LocalHoldAdded added -> {
                if (table.isDead(added.ref())) table.unusable(added.ref(), out);
                table.add(added.ref(), Hold.LOCAL);
            }
            case RefEvent.LocalHoldTried(RefKey ref) -> {
                if (table.isOwn(ref) && !table.usable(ref)) table.addLateHold(ref);
                else take(new RefEvent.LocalHoldAdded(ref), out);
            }
            case RefEvent.LocalHoldDropped(RefKey ref) -> {
                if (!table.dropLateHold(ref)) table.drop(ref, Hold.LOCAL);
            }
            case RefEvent.ResolveWanted wanted -> replacements.resolveWanted(wanted.ref(), wanted.token(), out);
            case RefEvent.Sealed sealed -> {
                ownership.sealed(sealed.ref(), sealed.outcome(), out);
                replacements.sealed(sealed.ref(), out);
                copyRecovery.known(sealed.ref(), out);
            }
            case RefEvent.InsideDied(RefKey value, RefKey lost) -> replacements.insideDied(value, lost, out);
            case RefEvent.NotRenewed(RefKey value) -> replacements.notRenewed(value, out);
            case RefEvent.OutOfReach(ProcessId peer) -> copyRecovery.outOfReach(peer, out);
            case RefEvent.Reached(ProcessId peer) -> copyRecovery.reached(peer);
            case RefEvent.CopyMissed(CopyKey copy, ProcessId at) -> {
                if (table.isOwn(copy.ref())) copyRecovery.missed(copy, at, out);
                else if (!table.isDead(copy.ref())) out.send(copy.ref().owner(), new Message.CopyMissed(copy, at));
            }
            case RefEvent.PersistWanted wanted -> replicas.persistWanted(wanted, out);
            case RefEvent.ReplicaNodesChanged(ReplicaNodes keepers) -> replicas.changed(keepers, out);
            case RefEvent.Revived(RefKey ref, var known) -> {
                if (table.isOwn(ref)) ownership.revived(ref, known, out);
                else take(new RefEvent.LocalHoldAdded(ref), out);
            }
            case RefEvent.MessageSent sent -> messages.sent(sent, out);
            case RefEvent.MessageArrived arrived -> {
                if (!isDead(arrived.push().peer())) messages.arrived(arrived, out);
            }
            case RefEvent.BodyEnded bodyEnded -> messages.bodyEnded(bodyEnded, out);
            case RefEvent.Bounced(MessageKey push) -> messages.bounced(push);
            case RefEvent.ResultArrived arrived -> {
                messages.resultArrived(arrived, out);
                if (arrived.object().isEmpty()) return;
                replacements.sealed(arrived.object().get(), out);
                copyRecovery.known(arrived.object().get(), out);
            }
            case RefEvent.AnswerArrived arrived -> {
                if (!isDead(arrived.push().peer())) messages.unpin(arrived.push());
            }
            case RefEvent.ResultAckArrived arrived -> {
                if (!isDead(arrived.push().peer()))
                    messages.unpin(arrived.push().answer());
            }
            case RefEvent.ElementSent sent -> {
                if (!isDead(sent.push().peer())) messages.elementSent(sent);
            }
            case RefEvent.ElementArrived arrived -> {
                if (!isDead(arrived.element().peer())) messages.elementArrived(arrived, out);
            }
            case RefEvent.ElementEnded over -> messages.elementEnded(over.element());
            case RefEvent.KeptArrived arrived -> {
                if (!isDead(arrived.element().peer())) messages.unpin(arrived.element());
            }
            case RefEvent.AboutRefsArrived arrived -> {
                if (!isDead(arrived.from())) take(arrived.from(), arrived.message(), out);
            }
            case RefEvent.Died died -> died(died, out);
            case RefEvent.EarlierDeaths(long last, var processes) -> {
                ended = processes.contains(table.self);
                if (!ended) table.deaths.replace(last, processes, mentioned());
            }
            case RefEvent.HeardUpTo(long index) -> table.deaths.heardUpTo(index);
            case RefEvent.Settled settled -> table.deaths.announced(settled.index());
            case RefEvent.Disconnected _ -> {
                // With all holds registered, no later death would leave anything to do (REF-8).
                if (table.held.values().stream().allMatch(held -> !held.ownHeld() || held.registered()))
                    out.shell().confirm(ALL_DEATHS);
            }
        }
    }

    /** The processes for which the tables treat a ref or a message differently if they are dead. */
    private Set<ProcessId> mentioned() {
        var all = new LinkedHashSet<>(table.heldOwners());
        for (RefKey ref : table.deadOwnerRefs.keySet()) all.add(ref.owner());
        for (MessageKey key : messages.incoming.keySet()) all.add(key.peer());
        return all;
    }

    private void settle() {
        ownership.settle();
        messages.settle();
    }

    /** Handles the answer to CopyAsked or CopyWanted. Both searches use it, because both only need to know where copies are. A copy that was made after its ref was freed is deleted. */
    private void told(ProcessId by, CopyKey copy, boolean here, RefEffects out) {
        if (here && !owns(copy.ref())) {
            if (by.equals(table.self)) out.shell().drop(List.of(copy));
            else if (!isDead(by)) out.send(by, new Message.Free(List.of(copy)));
            return;
        }
        if (copyRecovery.copyReported(by, copy, here, out)) replacements.found(copy.ref(), out);
        replicas.copyReported(by, copy, here, out);
    }

    private void take(ProcessId from, Message.AboutRefs message, RefEffects out) {
        switch (message) {
            case Message.Borrow borrow -> ownership.borrow(from, borrow, out);
            case Message.BorrowAck ack -> holderRules.acknowledged(ack, out);
            case Message.Release release -> ownership.release(from, release);
            case Message.Resolve resolve -> ownership.resolve(from, resolve, out);
            case Message.Resolved resolved -> holderRules.resolved(resolved, out);
            case Message.Free free -> out.shell().drop(free.copies());
            case Message.CopyMissed(CopyKey copy, ProcessId at) -> copyRecovery.missed(copy, at, out);
            case Message.CopyAsked(CopyKey copy) -> out.shell().askStore(from, copy);
            case Message.CopyReport(CopyKey copy, boolean here) -> told(from, copy, here, out);
            case Message.CopyWanted(Outcome.Stored value) -> out.shell().askFetch(from, value);
            case Message.CopiesSpared(List<CopyKey> copies) -> out.shell().spare(copies);
            case Message.Persist persist -> replicas.asked(from, persist, out);
            case Message.Persisted persisted -> replicas.persisted(persisted, out);
        }
    }

    private void died(RefEvent.Died died, RefEffects out) {
        if (isDead(died.process())) return; // the rest of this process had forgotten it
        table.deaths.handle(died.index(), died.process());
        ended = died.process().equals(table.self);
        if (ended) return;
        messages.died(died.process());
        holderRules.ownerDied(died.process(), out);
        copyRecovery.died(died.process(), out);
        replicas.died(died.process(), out);
        replacements.died(died.process(), out);
    }

    private void reviewAll(RefEffects out) {
        for (Reviewable next = table.nextTouched(); next != null; next = table.nextTouched()) {
            switch (next) {
                case OwnedRef own -> ownership.review(own, out);
                case HeldRef held -> holderRules.review(held, out);
                case DeadOwnerRef dead -> replacements.review(dead, out);
                case IncomingMessage message -> messages.review(message, out);
            }
        }
    }
}
