package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Failure.CopyLost.Why;
import io.mobula.core.message.Message.CopiesSpared;
import io.mobula.core.message.Outcome;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds replacements for refs whose owners have died (REF-11).
 *
 * <p>If the ref came in the value of an own task, that task runs again. Its new value contains a ref to the same object with a living owner, which replaces the old ref.
 *
 * <p>No task runs again before somebody needs the ref. Cost: nothing until a process dies; then a pass over the refs that are waited for.
 */
final class ReplacementRefs {
    private final RefTable table;
    private final Ownership ownership;
    private final HolderRules holderRules;

    ReplacementRefs(RefTable table, Ownership ownership, HolderRules holderRules) {
        this.table = table;
        this.ownership = ownership;
        this.holderRules = holderRules;
    }

    /** Answers a request for the outcome of any ref, whoever owns it. */
    void resolveWanted(RefKey ref, long token, RefEffects out) {
        if (table.isOwn(ref)) {
            ownership.resolveWanted(ref, token, out);
            return;
        }
        DeadOwnerRef dead = table.deadOwnerRefs.get(ref);
        if (dead == null) {
            holderRules.resolveWanted(ref, token, out);
        } else if (dead.failure != null) {
            out.resolved(token, new Outcome.Failed(dead.failure));
        } else if (dead.replacement != null) {
            resolveWanted(dead.replacement, token, out);
        } else {
            dead.tokens.add(token);
            requestReplacement(dead, out);
        }
    }

    /** Starts the search for replacements of the dead process's refs that local requests wait for. */
    void died(ProcessId dead, RefEffects out) {
        for (DeadOwnerRef ref : List.copyOf(table.deadOwnerRefs.values()))
            if (ref.key.owner().equals(dead) && !ref.tokens.isEmpty()) requestReplacement(ref, out);
    }

    private void requestReplacement(DeadOwnerRef ref, RefEffects out) {
        if (ref.waits) return;
        OwnedRef value = table.owned.get(ref.origin);
        if (value != null && value.outcome.isPresent() && decide(ref, value.outcome.get(), out)) return;
        ref.waits = true;
        if (value == null) {
            ownership.admitAgain(ref.origin, Optional.empty(), out);
            out.innerRefDied(ref.origin, ref.key);
        } else {
            value.add(Hold.LOCAL);
            if (value.outcome.isPresent()) awaitNextValue(value, ref.key, out); // otherwise its task runs already
        }
    }

    /** Handles the report that {@code lost}, a ref in this own value, has no living owner. This process may not have heard of the death yet. */
    void insideDied(RefKey value, RefKey lost, RefEffects out) {
        OwnedRef own = table.owned.get(value);
        if (own == null || own.outcome.isEmpty()) return;
        if (own.outcome.get().refsInside().contains(lost)) awaitNextValue(own, lost, out);
    }

    /** Removes the current value. Requests wait for the next one. */
    private void awaitNextValue(OwnedRef value, RefKey lost, RefEffects out) {
        value.oldValue = value.outcome;
        value.outcome = Optional.empty();
        out.innerRefDied(value.key, lost);
    }

    /** Restores the old value with the dead ref, because its task may not run again. */
    void notRenewed(RefKey value, RefEffects out) {
        OwnedRef own = table.owned.get(value);
        if (own == null || own.outcome.isPresent()) return;
        for (DeadOwnerRef ref : waitingFor(value)) giveUp(ref, new Failure.OwnerDied(ref.key), out);
        Optional<Outcome> before = own.oldValue;
        own.oldValue = Optional.empty();
        if (before.isPresent()) ownership.known(own, before.get(), out);
        else out.lost(value, Optional.empty()); // the value was freed, but may have been requested again since
    }

    /** Called when an own value was computed, for the first time or again. */
    void sealed(RefKey value, RefEffects out) {
        OwnedRef own = table.owned.get(value);
        if (own == null || own.outcome.isEmpty()) return;
        Outcome outcome = own.outcome.get();
        dropOldValue(own, outcome, out);
        if (table.deadOwnerRefs.isEmpty()) return;
        for (DeadOwnerRef ref : List.copyOf(table.deadOwnerRefs.values())) {
            if (!ref.origin.equals(value) || !ref.undecided() || decide(ref, outcome, out) || !ref.waits) continue;
            RefKey same = sameObject(outcome, ref.key);
            if (same == null) {
                giveUp(ref, new Failure.CopyLost(ref.key, ref.key.owner(), Why.DIVERGED), out);
            } else if (same.equals(ref.key)) {
                giveUp(
                        ref,
                        new Failure.OwnerDied(ref.key),
                        out); // the task got the ref as an argument and cannot create it
            } else if (own.outcome.isPresent()) {
                awaitNextValue(own, same, out); // the new owner has died too
            }
        }
    }

    /** Called when another copy of a lost value was found. It is the old value, so dead refs in it still need replacements. */
    void found(RefKey value, RefEffects out) {
        OwnedRef own = table.owned.get(value);
        if (own == null || own.outcome.isEmpty()) return;
        for (DeadOwnerRef ref : waitingFor(value))
            if (own.outcome.isPresent() && !decide(ref, own.outcome.get(), out)) awaitNextValue(own, ref.key, out);
    }

    private List<DeadOwnerRef> waitingFor(RefKey value) {
        return table.deadOwnerRefs.values().stream()
                .filter(ref -> ref.waits && ref.origin.equals(value))
                .toList();
    }

    private void dropOldValue(OwnedRef own, Outcome present, RefEffects out) {
        Optional<Outcome> before = own.oldValue;
        own.oldValue = Optional.empty();
        if (before.isEmpty() || !(before.get() instanceof Outcome.Stored old)) return;
        if (present instanceof Outcome.Stored now && now.copy().equals(old.copy())) return;
        List<CopyKey> copies = List.of(old.copy());
        if (old.at().equals(table.self)) out.shell().drop(copies);
        else if (!table.deaths.isDead(old.at()))
            out.send(old.at(), new CopiesSpared(copies)); // others may still read them; they are freed with the ref
    }

    /** Sets the replacement or the failure of the ref, if this value of its origin determines one. Returns false if not. */
    private boolean decide(DeadOwnerRef ref, Outcome outcome, RefEffects out) {
        if (outcome instanceof Outcome.Failed(Failure failure)) {
            boolean ofRun = !(failure instanceof Failure.CopyLost) && !(failure instanceof Failure.Freed);
            giveUp(ref, ofRun ? failure : new Failure.OwnerDied(ref.key), out);
            return true;
        }
        for (RefKey inner : outcome.refsInside()) {
            if (!inner.object().equals(ref.key.object()) || !table.usable(inner)) continue;
            replace(ref, inner, out);
            return true;
        }
        return false;
    }

    private static @Nullable RefKey sameObject(Outcome outcome, RefKey ref) {
        RefKey same = null;
        for (RefKey inner : outcome.refsInside())
            if (inner.object().equals(ref.object()) && (same == null || same.equals(ref))) same = inner;
        return same;
    }

    private void replace(DeadOwnerRef ref, RefKey replacement, RefEffects out) {
        table.add(replacement, Hold.LOCAL);
        ref.replacement = replacement;
        stopWaiting(ref);
        out.refReplaced(ref.key, Optional.of(replacement));
        for (long token : ref.tokens) resolveWanted(replacement, token, out);
        ref.tokens.clear();
    }

    private void giveUp(DeadOwnerRef ref, Failure failure, RefEffects out) {
        ref.failure = failure;
        stopWaiting(ref);
        for (long token : ref.tokens) out.resolved(token, new Outcome.Failed(failure));
        ref.tokens.clear();
    }

    private void stopWaiting(DeadOwnerRef ref) {
        if (!ref.waits) return;
        ref.waits = false;
        table.drop(ref.origin, Hold.LOCAL);
    }

    /** Removes the ref if this process does not hold it any more. */
    void review(DeadOwnerRef ref, RefEffects out) {
        if (ref.gone || ref.ownHeld()) return;
        ref.gone = true;
        table.deadOwnerRefs.remove(ref.key);
        stopWaiting(ref);
        if (ref.replacement != null) {
            table.drop(ref.replacement, Hold.LOCAL);
            out.refReplaced(ref.key, Optional.empty());
        }
        for (long token : ref.tokens) out.resolved(token, Ownership.freed(ref.key));
        table.origins.letGo(ref.origin, out);
        out.shell().forgotten(ref.key);
    }
}
