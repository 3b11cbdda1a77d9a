package io.mobula.core.place;

import io.mobula.core.control.ClusterView;
import io.mobula.core.message.Demand;
import io.mobula.core.owner.Shape;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** A node as one owner of tasks sees it: its capacity, the load that this owner has put on it, and the load of others that the node has reported. */
final class Host {
    /** The load of a node whose resources are all in use. Loads are whole numbers, so that additions and subtractions cancel out exactly. */
    static final long FULL = 1 << 20;

    private static final int THOUSAND = 1_000;

    final ClusterView.Node node;
    private final Int2ObjectHashMap<Window> windows = new Int2ObjectHashMap<>();
    /** The capacity that actors and bundles leave for tasks. */
    private Demand left;
    /** True while the node accepts no new tasks. */
    boolean draining;
    /** True while this process cannot reach the host. */
    boolean outOfReach;

    /** True once the host has answered a push. */
    boolean hasAnswered;
    /** The part of the node's CPUs that actors and bundles reserve; {@link #FULL} means all. */
    private long reservedLoad;
    /** Load of this owner's pushes that are not answered. */
    long own;
    /** Load of other owners' pushes, less the load of this owner's waiting bodies, as reported last by the node. */
    private long others;

    Host(ClusterView.Node node, Demand left) {
        this.node = node;
        setCapacityLeft(left);
    }

    void setCapacityLeft(Demand rest) {
        left = rest;
        long cpus = node.capacity().units("cpu");
        reservedLoad = cpus == 0 ? 0 : FULL - (long) (FULL * (rest.units("cpu") / (double) cpus));
        windows.values().forEach(window -> window.setCapacityLeft(rest));
    }

    Demand left() {
        return left;
    }

    void setOthersLoad(int thousandths) {
        others = FULL * thousandths / THOUSAND;
    }

    /** Reduces the reported load when this owner has no tasks on the node, because then it is no longer updated. */
    void decayOthersLoad() {
        if (own == 0) others /= 2;
    }

    /** True while the host gets no new tasks. */
    boolean isAvoided() {
        return draining || outOfReach;
    }

    long load() {
        return Math.max(0, own + others) + reservedLoad;
    }

    long othersLoad() {
        return Math.max(0, others);
    }

    void forgetCrowded() {
        windows.values().forEach(window -> window.crowded = false);
    }

    Window window(Shape shape) {
        Window window = windows.get(shape.number());
        if (window == null) {
            window = new Window(this, shape, left);
            windows.put(shape.number(), window);
        }
        return window;
    }

    /** Whether pushes of this shape are not answered yet. */
    boolean hasOpen(int shape) {
        Window window = windows.get(shape);
        return window != null && window.open > 0;
    }

    void forget(int shape) {
        windows.remove(shape);
    }

    /** The window of this shape; null if the host was never considered for it. */
    @Nullable
    Window existingWindow(int shape) {
        return windows.get(shape);
    }
}
