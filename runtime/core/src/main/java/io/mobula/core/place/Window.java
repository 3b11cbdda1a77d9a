package io.mobula.core.place;

import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import io.mobula.core.owner.Shape;

/** The owner's flow control for tasks of one shape on one host: whether they fit there, and how many more may be sent. */
final class Window {
    final Host host;
    private final Demand demand;
    /** Whether the node has the required resources and labels, and the job's quota allows them. */
    final boolean feasible;
    /** Number of label preferences that the node fulfils. */
    final int preferencesMet;
    /** The load that one push adds to the host. */
    private final long share;
    /** Whether a task fits beside the actors and bundles on the host. */
    boolean fits;
    /** True for a while after the host has refused or returned a task of this shape. */
    boolean crowded;

    private boolean declared;
    private int credits;
    /** Pushes that the host has not answered. */
    int open;
    /** Number of pushes that the host has answered since {@link Recalls} last looked for tasks to move. */
    int answered;

    /** Starts with as many credits as tasks fit at once within the job's quota. The host starts with the same number. */
    Window(Host host, Shape shape, Demand left) {
        this.host = host;
        this.demand = shape.demand();
        Demand capacity = host.node.capacity();
        Demand allowed = shape.allowed(capacity);
        this.feasible = demand.fitsIn(allowed);
        this.fits = demand.fitsIn(left);
        this.preferencesMet = Selector.preferencesMet(demand, capacity);
        this.credits = demand.timesIn(allowed);
        this.share = Math.max(1, Host.FULL / demand.timesIn(capacity));
    }

    void setCapacityLeft(Demand rest) {
        fits = demand.fitsIn(rest);
        crowded = false;
    }

    /** Whether the host can run such a task and there is a credit. */
    boolean canAccept() {
        return feasible && !host.isAvoided() && !crowded && credits > 0;
    }

    /** Whether such tasks fit beside the actors and bundles on the host. */
    boolean hasRoom() {
        return fits && !host.isAvoided();
    }

    /** Whether there is a credit. This is enough for a task in a bundle, which has its own resources. */
    boolean hasCredit() {
        return !host.isAvoided() && credits > 0;
    }

    /** Uses a credit. Returns true the first time, when the shape has to be sent to the host. */
    boolean useCredit() {
        credits--;
        open++;
        host.own += share;
        boolean first = !declared;
        declared = true;
        return first;
    }

    void returnCredits(int count) {
        if (!declared) return; // the credit belongs to an earlier entry of this host
        credits += count;
        open -= count;
        answered += count;
        host.hasAnswered = true;
        host.own -= count * share;
    }

    /** Changes the number of credits. Ignored if no task was sent, because the window then starts again with its initial credits. */
    void widen(int change) {
        if (declared) credits += change;
    }

    /** Estimated number of tasks of this shape that could start on the host now. */
    int room() {
        if (!canAccept() || !fits) return 0;
        return (int) Math.min(credits, Math.max(0, (Host.FULL - host.load()) / share));
    }

    boolean wasUsed() {
        return declared;
    }

    /** The number of pushes of this shape beyond half of the host. Negative if the host has room for more below that. */
    long excess() {
        long beyond = host.load() - HostChoice.PACKED;
        if (beyond >= 0) return Math.min(open, beyond / share);
        return canAccept() && fits ? Math.max(-credits, Math.floorDiv(beyond, share)) : 0;
    }

    /** Estimated number of pushes of this shape that wait on the host for resources. */
    int waiting() {
        return (int) Math.min(open, Math.max(0, (host.load() - Host.FULL) / share));
    }
}
