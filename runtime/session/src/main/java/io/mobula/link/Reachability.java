package io.mobula.link;

import io.mobula.call.Address;
import io.mobula.call.PeerAddresses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.owner.FailedFetch;
import io.mobula.core.place.BrokenPair;
import io.mobula.core.place.Routes;
import io.mobula.core.place.Routes.Way;
import io.mobula.system.LazyLogger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Collects what the connections of one process find out about its peers. It offers them detours, warns of nodes that
 * cannot be reached, and lists these for {@code mobula status}.
 *
 * <p>Thread safety: any thread.
 */
public final class Reachability implements PeerAddresses {
    private static final Logger LOG = LazyLogger.of(Reachability.class);

    private final ViewAddresses addresses;
    private final Routes routes; // guarded by this
    private final Set<List<ProcessId>> failedFetches = new HashSet<>(); // guarded by this
    private volatile Runnable onChange = () -> {};

    public Reachability(ProcessId self, ViewAddresses addresses) {
        this.addresses = addresses;
        this.routes = new Routes(self);
    }

    /** Sets the listener for changes of {@link #brokenPairs}. It must not block. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    public synchronized List<BrokenPair> brokenPairs() {
        return routes.broken();
    }

    @Override
    public Optional<Address> of(ProcessId peer) {
        return addresses.of(peer);
    }

    /** Makes sure that this process hears of the peer's death, which ends all waits for it and frees what is kept for it (CTL-22). */
    void follow(ProcessId peer) {
        addresses.follow(peer);
    }

    /** Offers no detour to a process on this machine, because no network lies between. */
    @Override
    public List<Detour> detours(ProcessId peer) {
        if (!(of(peer).orElse(null) instanceof Address.Tcp)) return List.of();
        var nodes = new ArrayList<ProcessId>();
        addresses.view().nodes().forEach(node -> nodes.add(node.process()));
        Collections.shuffle(nodes);
        List<ProcessId> chosen;
        synchronized (this) {
            chosen = routes.detours(peer, nodes);
        }
        return chosen.stream()
                .flatMap(node -> of(node).map(address -> new Detour(node, address)).stream())
                .toList();
    }

    @Override
    public synchronized boolean isCutOff(ProcessId peer) {
        return routes.wayToNode(peer) != Way.DIRECT;
    }

    @Override
    public synchronized boolean hasNoWay(ProcessId peer) {
        return routes.wayToNode(peer) == Way.NONE;
    }

    @Override
    public synchronized void answeredDirectly(ProcessId peer) {
        if (!isCutOff(peer)) return;
        if (routes.direct(peer).after() == Way.DIRECT) LOG.info("{} can be reached directly again", name(peer));
        onChange.run();
    }

    /** Records that the peer is connected only through another node. */
    synchronized void detoured(ProcessId peer, ProcessId through) {
        Optional<Address> address = of(peer);
        if (address.isEmpty()) return; // it has just died
        Routes.Change change = routes.blocked(peer, Optional.of(through));
        boolean sameNode = through.equals(peer.node());
        if (change.before() == Way.DIRECT)
            LOG.warn(
                    "This process cannot reach {} at {} directly and connects through {}, which is slower. {}",
                    name(peer),
                    address.get(),
                    name(through) + (sameNode ? "'s main port" : ""),
                    sameNode
                            ? "Either the job's process there is overloaded, or a firewall closes node.port-range"
                            : "Check the network and the firewalls between here and there");
        else if (change.after() != change.before()) LOG.info("{} is reached through {}", name(peer), name(through));
        onChange.run();
    }

    /**
     * A peer to which no connection succeeds, although it was not declared dead.
     *
     * @param why the last failure
     */
    record Unreachable(ProcessId peer, String why) {}

    /** Records unreachable peers, and names their nodes in one warning. */
    synchronized void unreachable(List<Unreachable> peers) {
        var named = new ArrayList<String>();
        for (Unreachable each : peers) {
            Optional<Address> address = of(each.peer());
            if (address.isPresent()
                    && routes.blocked(each.peer(), Optional.empty()).before() != Way.NONE)
                named.add("%s at %s (%s)".formatted(name(each.peer()), address.get(), each.why()));
        }
        if (!named.isEmpty())
            LOG.warn(
                    "This process cannot reach {}, not even through another node. Tasks that can run elsewhere do so."
                            + " Other tasks, calls of actors and reads of objects there wait until it is reached or"
                            + " stopped. Check the network and the firewalls between here and there",
                    String.join(", ", named));
        onChange.run();
    }

    /** Warns, once for each pair of nodes, that a host of this process's tasks cannot fetch their arguments. */
    synchronized void fetchRepeated(FailedFetch failed) {
        Optional<Address> address = of(failed.at());
        if (address.isEmpty()
                || !failedFetches.add(List.of(failed.host().node(), failed.at().node()))) return;
        LOG.warn(
                "{} could not fetch the argument of a task from {} at {}, and no other node can run the task. It tries"
                        + " again. Check the network and the firewalls between these nodes",
                name(failed.host()),
                name(failed.at()),
                address.get());
    }

    synchronized void died(ProcessId peer) {
        if (!isCutOff(peer)) return;
        routes.died(peer);
        onChange.run();
    }

    private String name(ProcessId peer) {
        return addresses.nameOf(peer).orElse(peer.toString());
    }
}
