package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.routing.ListenHosts;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners that one {@link Serve} has opened. Thread safety: any thread. */
final class OwnListeners {
    private static final Logger LOG = LoggerFactory.getLogger(Serving.class);

    /** Longer than any call to a listener takes. It ends the wait if the listener's node leaves during the call. */
    private static final Duration FIXED_LISTENER_LIMIT = Duration.ofSeconds(40);

    private final Mobula mobula;
    private final ActorHandle<Controller> controller;
    /** Guards the fields below. */
    private final Object lock = new Object();

    private final Map<String, ActorHandle<Ingress>> ingresses = new LinkedHashMap<>();

    /** The node of each listener that was opened with one node's address, by the id of its actor. */
    private final Map<String, String> fixedNodes = new HashMap<>();

    /** The listener that was opened last. */
    private @Nullable Listener opened;

    /** Whether that listener gets another address when it moves. */
    private boolean moves;

    OwnListeners(Mobula mobula, ActorHandle<Controller> controller) {
        this.mobula = mobula;
        this.controller = controller;
    }

    /** @param owner the node that has the address {@code host}, if only one has it */
    void add(Listener listener, ActorHandle<Ingress> ingress, String host, Optional<Cluster.Node> owner) {
        synchronized (lock) {
            opened = listener;
            moves = ListenHosts.meansAnyNode(host)
                    && ListenHosts.isNetwork(mobula.cluster().nodes());
            ingresses.put(listener.actor(), ingress);
            owner.ifPresent(node -> fixedNodes.put(ingress.id(), node.name()));
        }
    }

    /** The listener that was opened last, with the address that it had then. */
    Optional<Listener> last() {
        synchronized (lock) {
            return Optional.ofNullable(opened);
        }
    }

    /** Like {@link #last}, but asks the controller for the address if the listener can have moved. */
    Optional<Listener> lastAfterMoves() {
        Listener own;
        synchronized (lock) {
            if (opened == null || !moves) return last();
            own = opened;
        }
        return Optional.of(own.current(controller));
    }

    /** Makes a call to each listener that can answer. */
    void callEach(Consumer<ActorHandle<Ingress>> call) {
        List<ActorHandle<Ingress>> all;
        synchronized (lock) {
            all = List.copyOf(ingresses.values());
        }
        for (ActorHandle<Ingress> ingress : all) unlessAway(ingress, call);
    }

    /** Makes a call to a listener, unless the listener waits for its own node, which may never return. */
    private void unlessAway(ActorHandle<Ingress> ingress, Consumer<ActorHandle<Ingress>> call) {
        String node;
        synchronized (lock) {
            node = fixedNodes.get(ingress.id());
        }
        if (node == null) {
            call.accept(ingress);
            return;
        }
        if (mobula.cluster().nodes().stream().noneMatch(up -> up.name().equals(node))) return;
        try {
            call.accept(ingress.withTimeout(FIXED_LISTENER_LIMIT));
        } catch (TaskTimedOutException left) {
            LOG.warn("The listener on node {} did not answer: {}", node, left.detail());
        }
    }

    void end() {
        List<ActorHandle<Ingress>> all;
        synchronized (lock) {
            all = List.copyOf(ingresses.values());
            ingresses.clear();
        }
        for (ActorHandle<Ingress> ingress : all) {
            try {
                unlessAway(ingress, there -> there.run(Ingress::close).get());
                ingress.kill();
                ingress.stop().get(); // waits until its name is free
            } catch (ActorDiedException ended) {
                LOG.debug("The listener had already ended: {}", ended.getMessage());
            }
        }
    }
}
