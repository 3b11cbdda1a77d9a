package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All refs that this process owns and has shared, or holds of other owners, and the queue of entries to review after a change.
 *
 * <p>Refs of dead owners are not in the table (REF-6), unless an own task can replace them. Holds on other refs of dead owners are ignored.
 */
final class RefTable {
    final ProcessId self;
    final HandledDeaths deaths = new HandledDeaths();
    final BorrowNumbers numbers = new BorrowNumbers();
    final Map<RefKey, OwnedRef> owned = new LinkedHashMap<>();
    final Map<RefKey, HeldRef> held = new LinkedHashMap<>();
    /** Refs of dead owners that can be replaced. */
    final Map<RefKey, DeadOwnerRef> deadOwnerRefs = new LinkedHashMap<>();

    final Origins origins = new Origins(owned.keySet());
    /** The number of holds on the refs of each other owner, also the ignored ones. A dead owner is not forgotten while it has some: dropping one would then violate REF-1. */
    private final Map<ProcessId, Integer> holds = new LinkedHashMap<>();

    /** The number of local holds that began after their own ref was freed. */
    private final Map<RefKey, Integer> lateHolds = new LinkedHashMap<>();

    private final ArrayDeque<Reviewable> toReview = new ArrayDeque<>();

    RefTable(ProcessId self) {
        this.self = self;
    }

    boolean isOwn(RefKey ref) {
        return ref.owner().equals(self);
    }

    boolean isDead(RefKey ref) {
        return deaths.isDead(ref.owner());
    }

    /** The entry of an own ref. Throws if there is none, because the caller relies on it. */
    OwnedRef own(RefKey ref) {
        OwnedRef own = owned.get(ref);
        if (own == null)
            throw new InvariantViolation(
                    "REF-4", "own ref " + ref + " is not in the table: it was never shared, or was freed");
        return own;
    }

    Set<ProcessId> heldOwners() {
        return holds.keySet();
    }

    void add(RefKey ref, Hold hold) {
        if (!isOwn(ref)) holds.merge(ref.owner(), 1, Integer::sum);
        if (isOwn(ref)) {
            own(ref).add(hold);
        } else if (isDead(ref)) {
            DeadOwnerRef left = deadOwnerRefs.get(ref);
            if (left != null) left.add(hold);
        } else {
            HeldRef entry = held.get(ref);
            if (entry == null) {
                entry = new HeldRef(ref);
                held.put(ref, entry);
            }
            entry.add(hold);
            if (hold != Hold.COVER) touched(entry);
        }
    }

    void drop(RefKey ref, Hold hold) {
        if (!isOwn(ref)) holds.computeIfPresent(ref.owner(), (_, count) -> count == 1 ? null : count - 1);
        if (isOwn(ref)) {
            OwnedRef own = own(ref);
            own.drop(hold);
            if (!own.needed()) touched(own);
        } else if (isDead(ref)) {
            DeadOwnerRef left = deadOwnerRefs.get(ref);
            if (left == null || left.count(hold) == 0) return; // the hold began after the death and was not counted
            left.drop(hold);
            touched(left);
        } else {
            HeldRef entry = held.get(ref);
            if (entry == null)
                throw new InvariantViolation("REF-1", "a " + hold + " hold on " + ref + " ended, but never began");
            entry.drop(hold);
            touched(entry);
        }
    }

    void addLateHold(RefKey ref) {
        lateHolds.merge(ref, 1, Integer::sum);
    }

    /** Returns false if the ref has no late hold. These end first, so a revived ref is never freed too early. */
    boolean dropLateHold(RefKey ref) {
        if (lateHolds.isEmpty() || !lateHolds.containsKey(ref)) return false;
        lateHolds.computeIfPresent(ref, (_, count) -> count == 1 ? null : count - 1);
        return true;
    }

    /** Whether holds on the ref can be counted: an own ref that is not freed, or a ref of another living owner. */
    boolean usable(RefKey ref) {
        return isOwn(ref) ? owned.containsKey(ref) : !isDead(ref);
    }

    /** Reports why a received ref is not {@link #usable}. */
    void unusable(RefKey ref, RefEffects out) {
        if (isOwn(ref)) out.wasFreed(ref);
        else if (!deadOwnerRefs.containsKey(ref)) out.ownerDied(ref);
    }

    /** Whether another process owns the ref and this process has no entry for it yet. */
    boolean isNew(RefKey ref) {
        return !isOwn(ref) && !held.containsKey(ref) && !deadOwnerRefs.containsKey(ref);
    }

    /** Records that a ref that {@link #isNew was new} came in the value of an own task. */
    void broughtBy(RefKey ref, RefKey value) {
        HeldRef entry = held.get(ref);
        if (entry != null) {
            entry.origin = value;
        } else {
            var late = new DeadOwnerRef(ref, value);
            deadOwnerRefs.put(ref, late);
            touched(late);
        }
        origins.brought(value);
    }

    void touched(RefEntry ref) {
        if (ref.queued) return;
        ref.queued = true;
        toReview.add(ref);
    }

    void touched(Reviewable pending) {
        switch (pending) {
            case RefEntry ref -> touched(ref);
            case IncomingMessage message -> toReview.add(message);
        }
    }

    @Nullable
    Reviewable nextTouched() {
        Reviewable next = toReview.poll();
        if (next instanceof RefEntry ref) ref.queued = false;
        return next;
    }

    boolean quiet() {
        return toReview.isEmpty();
    }
}
