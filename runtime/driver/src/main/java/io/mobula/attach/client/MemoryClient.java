package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.ClusterGate;
import io.mobula.call.Dialer;
import io.mobula.core.control.ClusterView;
import io.mobula.report.ClusterMemory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Asks the nodes of a cluster for the contents of their object stores, for the command line. */
public final class MemoryClient {
    private final Duration timeout;
    private final int top;

    /**
     * @param timeout for each node; the whole request takes at most about three times as long
     * @param top the number of largest objects that each node lists
     */
    public MemoryClient(Duration timeout, int top) {
        this.timeout = timeout;
        this.top = top;
    }

    /**
     * Asks one node, then all others in its view at the same time.
     *
     * @throws ConnectionException if {@code first} does not answer, with the cause and the remedy
     */
    public ClusterMemory memory(Address first, Access access) {
        ToDriver.Memory known = ask(StatusClient.dialer(ClusterGate.ANY, access), first);
        Dialer dialer = StatusClient.dialer(known.cluster(), access);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<ClusterMemory.Node>> reports =
                    StatusClient.view(first, access, timeout).processes().stream()
                            .map(node -> CompletableFuture.supplyAsync(() -> report(dialer, node, known), threads))
                            .toList();
            return new ClusterMemory(
                    reports.stream().map(CompletableFuture::join).toList());
        }
    }

    private ClusterMemory.Node report(Dialer dialer, ClusterView.Node node, ToDriver.Memory known) {
        if (node.process().equals(known.node())) return known.store();
        try {
            return ask(dialer, Address.Tcp.parse(node.address())).store();
        } catch (ConnectionException | IllegalArgumentException unreachable) {
            return ClusterMemory.silent(node.name());
        }
    }

    private ToDriver.Memory ask(Dialer dialer, Address node) {
        long started = System.nanoTime();
        try (Link link = Link.open(dialer, node, timeout)) {
            Duration left = timeout.minusNanos(System.nanoTime() - started);
            return link.ask(
                    new ToNode.Memory(top), left.isPositive() ? left : Duration.ofMillis(1), ToDriver.Memory.class);
        }
    }
}
