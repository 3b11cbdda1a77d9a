package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message.CopiesSpared;
import io.mobula.core.message.Message.CopyWanted;
import io.mobula.core.message.Message.Persist;
import io.mobula.core.message.Message.Persisted;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies own values to as many nodes as requested, and away from nodes that are being drained (REF-13). It asks one node after the other for each value.
 *
 * <p>Cost: nothing for values without such a request, until a node is drained; then a pass over all own values.
 */
final class Replicas {
    /** Maximum number of values that are copied at the same time. Others wait. */
    static final int MOST_UNDER_WAY = 32;

    private final RefTable table;
    private final Map<RefKey, ReplicatedValue> kept = new LinkedHashMap<>();
    /** Values that wait because too many others are being copied. */
    private final Set<ReplicatedValue> waiting = new LinkedHashSet<>();
    /** Requests that were forwarded to the owners of refs. */
    private final Map<Long, RefKey> forwarded = new LinkedHashMap<>();

    private ReplicaNodes replicaNodes = ReplicaNodes.NONE;
    private int underWay;

    Replicas(RefTable table) {
        this.table = table;
    }

    boolean isEmpty() {
        return kept.isEmpty() && forwarded.isEmpty();
    }

    void persistWanted(RefEvent.PersistWanted wanted, RefEffects out) {
        var wish = new Persist(wanted.ref(), wanted.copies(), wanted.token());
        if (table.isOwn(wanted.ref())) {
            asked(table.self, wish, out);
        } else if (table.isDead(wanted.ref())) {
            out.shell().persisted(wanted.token(), 0);
        } else {
            forwarded.put(wanted.token(), wanted.ref());
            out.send(wanted.ref().owner(), wish);
        }
    }

    void persisted(Persisted answer, RefEffects out) {
        if (forwarded.remove(answer.number()) != null) out.shell().persisted(answer.number(), answer.copies());
    }

    void asked(ProcessId asker, Persist wish, RefEffects out) {
        var question = new ReplicatedValue.Question(asker, wish.copies(), wish.number());
        OwnedRef own = table.owned.get(wish.ref());
        if (own == null) {
            answer(wish.ref(), question, 0, out);
            return;
        }
        ReplicatedValue one = keep(own);
        one.questions.add(question);
        begin(one, out);
    }

    private ReplicatedValue keep(OwnedRef own) {
        return kept.computeIfAbsent(own.key, _ -> new ReplicatedValue(own));
    }

    /** Updates the list of nodes. Values of a drained process that owns them itself are not moved, because they end with their owner anyway. */
    void changed(ReplicaNodes now, RefEffects out) {
        replicaNodes = now.isLeaving(table.self) ? new ReplicaNodes(now.nodes(), List.of()) : now;
        if (!replicaNodes.leaving().isEmpty())
            for (OwnedRef own : List.copyOf(table.owned.values())) if (isLeaving(own)) keep(own);
        for (ReplicatedValue one : List.copyOf(kept.values())) begin(one, out);
    }

    private boolean isLeaving(OwnedRef own) {
        return own.outcome.isPresent()
                && own.outcome.get() instanceof Outcome.Stored stored
                && replicaNodes.isLeaving(stored.at());
    }

    /** Called when the value is known, for the first time or again. */
    void known(OwnedRef own, RefEffects out) {
        ReplicatedValue one = isLeaving(own) ? keep(own) : kept.get(own.key);
        if (one != null) begin(one, out);
    }

    /** Processes that keep the bytes of this value. Processes that only know their location are not included. */
    List<ProcessId> keepersOf(RefKey ref) {
        ReplicatedValue one = kept.get(ref);
        return one == null ? List.of() : List.copyOf(one.have);
    }

    /** Starts copying the value. All nodes can be asked, including those that refused before. The order differs between values, to distribute them. */
    private void begin(ReplicatedValue one, RefEffects out) {
        var order = new ArrayList<>(replicaNodes.nodes());
        if (!order.isEmpty()) Collections.rotate(order, -(int) (one.own.key.run() % order.size()));
        one.left.clear();
        one.left.addAll(order);
        advance(one, out);
    }

    private void advance(ReplicatedValue one, RefEffects out) {
        if (one.waitsFor != null || one.own.outcome.isEmpty()) return; // continues when there is an outcome
        switch (one.own.outcome.get()) {
            case Outcome.Failed _ -> end(one, 0, out);
            case Outcome.Inline _ ->
                end(one, Integer.MAX_VALUE, out); // small values are kept by their owner and sent in messages
            case Outcome.Stored stored -> copyToNextNode(one, stored, out);
        }
    }

    private void copyToNextNode(ReplicatedValue one, Outcome.Stored value, RefEffects out) {
        one.setLocation(value);
        List<ProcessId> staying = one.have.stream()
                .filter(process -> !replicaNodes.isLeaving(process))
                .toList();
        boolean leaves = replicaNodes.isLeaving(value.at());
        if (staying.size() < one.wanted() || (leaves && staying.isEmpty())) {
            if (underWay == MOST_UNDER_WAY) {
                waiting.add(one);
                return;
            }
            ProcessId next = next(one);
            if (next != null) {
                ask(one, next, value, out);
                return;
            }
        }
        if (leaves && !staying.isEmpty()) move(one.own, value, staying.getFirst(), out);
        if (!staying.isEmpty()) spare(one, out);
        answerAll(one, staying.size(), out);
        if (one.promised == 0 && !isLeaving(one.own)) remove(one);
    }

    private @Nullable ProcessId next(ReplicatedValue one) {
        ProcessId next = one.left.poll();
        while (next != null && (table.deaths.isDead(next) || one.isOn(next))) next = one.left.poll();
        return next;
    }

    private void ask(ReplicatedValue one, ProcessId node, Outcome.Stored value, RefEffects out) {
        one.waitsFor = node;
        underWay++;
        one.own.copyAt(node, value);
        if (node.equals(table.self)) out.shell().askFetch(table.self, value);
        else out.send(node, new CopyWanted(value));
    }

    /** Sends readers to the new location from now on. The old copy stays until its node has stopped, for readers that were sent there before. */
    private static void move(OwnedRef own, Outcome.Stored value, ProcessId to, RefEffects out) {
        var moved = new Outcome.Stored(value.copy(), to, value.sizeBytes(), value.inside());
        own.outcome = Optional.of(moved);
        out.shell().renewed(own.key, moved);
    }

    /** Tells drained nodes that they need not keep this value. */
    private void spare(ReplicatedValue one, RefEffects out) {
        for (ProcessId process : List.copyOf(one.have)) {
            if (!replicaNodes.isLeaving(process)) continue;
            one.have.remove(process);
            SortedSet<CopyKey> copies = one.own.copies().get(process);
            if (copies != null) out.send(process, new CopiesSpared(List.copyOf(copies)));
        }
    }

    void copyReported(ProcessId by, CopyKey copy, boolean here, RefEffects out) {
        ReplicatedValue one = kept.get(copy.ref());
        if (one == null) return;
        boolean lost = !here && one.have.remove(by);
        if (by.equals(one.waitsFor)) {
            release(one);
            boolean counts = here
                    && one.own.outcome.isPresent()
                    && one.own.outcome.get() instanceof Outcome.Stored stored
                    && stored.copy().equals(copy);
            if (counts) one.have.add(by);
            advance(one, out);
        } else if (lost) {
            begin(one, out);
        }
        startWaiting(out);
    }

    void died(ProcessId dead, RefEffects out) {
        for (ReplicatedValue one : List.copyOf(kept.values())) {
            boolean changed =
                    one.questions.removeIf(question -> question.asker().equals(dead));
            changed |= one.have.remove(dead);
            if (dead.equals(one.waitsFor)) release(one);
            else if (!changed) continue;
            begin(one, out);
        }
        for (var each : List.copyOf(forwarded.entrySet())) {
            if (!each.getValue().owner().equals(dead)) continue;
            forwarded.remove(each.getKey());
            out.shell().persisted(each.getKey(), 0);
        }
        startWaiting(out);
    }

    void freed(RefKey ref, RefEffects out) {
        ReplicatedValue one = kept.get(ref);
        if (one == null) return;
        end(one, 0, out);
        startWaiting(out);
    }

    private void release(ReplicatedValue one) {
        one.waitsFor = null;
        underWay--;
    }

    private void startWaiting(RefEffects out) {
        while (underWay < MOST_UNDER_WAY && !waiting.isEmpty()) {
            ReplicatedValue next = waiting.iterator().next();
            waiting.remove(next);
            advance(next, out);
        }
    }

    private void end(ReplicatedValue one, int copies, RefEffects out) {
        remove(one);
        answerAll(one, copies, out);
    }

    private void remove(ReplicatedValue one) {
        kept.remove(one.own.key);
        waiting.remove(one);
        if (one.waitsFor != null) release(one);
    }

    private void answerAll(ReplicatedValue one, int copies, RefEffects out) {
        for (ReplicatedValue.Question question : one.questions) {
            int there = Math.min(copies, question.copies());
            one.promised = Math.max(one.promised, there);
            answer(one.own.key, question, there, out);
        }
        one.questions.clear();
    }

    private void answer(RefKey ref, ReplicatedValue.Question question, int copies, RefEffects out) {
        if (question.asker().equals(table.self)) out.shell().persisted(question.number(), copies);
        else if (!table.deaths.isDead(question.asker()))
            out.send(question.asker(), new Persisted(ref, copies, question.number()));
    }

    /** Checks REF-13: only values that still exist are copied, and the number of running copies is correct. */
    void validate() {
        long asked = kept.values().stream().filter(one -> one.waitsFor != null).count();
        if (asked != underWay)
            throw new InvariantViolation("REF-13", underWay + " copies were counted as running, but " + asked + " are");
        for (ReplicatedValue one : kept.values())
            if (table.owned.get(one.own.key) != one.own)
                throw new InvariantViolation("REF-13", one.own.key + " was freed, but is still being copied");
    }
}
