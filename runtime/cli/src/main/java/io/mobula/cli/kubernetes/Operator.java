package io.mobula.cli.kubernetes;

import io.mobula.cli.control.ControlReport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Looks after the pods of one release of the chart. It keeps no state, so it may be restarted at any time. */
record Operator(KubernetesApi api, String release) {
    /** The label by which the Service for models selects its pods. */
    private static final String LISTENS = "mobula/listens";

    private static final int CONNECT_MILLIS = 2_000;

    /** Asks the cluster for the state of its control log. */
    interface ControlLog {
        ControlReport report() throws IOException;
    }

    List<Pod> pods() throws IOException {
        return Pod.list(api, selector());
    }

    /** Stops the next outdated pod if that is safe, and its StatefulSet makes a new one. Returns what it has decided. */
    Rollout.Decision roll(ControlLog controlLog, Instant now) throws IOException {
        Rollout.Decision decision = Rollout.next(StatefulSet.list(api, selector()), pods(), now);
        switch (decision) {
            case Rollout.Replace(Pod pod) -> {
                // Kubernetes takes a node for ready even if it is frozen, cut off, or still copies the log.
                if (!controlLog.report().isWhole())
                    return new Rollout.Wait("a replica of the control log is behind or does not answer");
                evict(pod);
            }
            case Rollout.Repair(Pod pod) -> evict(pod);
            case Rollout.Wait _, Rollout.Done _ -> {}
        }
        return decision;
    }

    /** Unlike a deletion, an eviction is refused if the drain of a machine has just taken another pod. */
    private void evict(Pod pod) throws IOException {
        api.create(
                "pods/" + pod.name() + "/eviction",
                Map.of(
                        "apiVersion",
                        "policy/v1",
                        "kind",
                        "Eviction",
                        "metadata",
                        Map.of("name", pod.name()),
                        "deleteOptions",
                        Map.of("preconditions", Map.of("uid", pod.uid()))));
    }

    /** Marks the pods that accept connections at this port. A listener runs on one node, and may move to another. */
    void labelListeners(List<Pod> pods, int port) throws IOException {
        record Probe(Pod pod, CompletableFuture<Boolean> listens) {}
        List<Probe> probes = pods.stream()
                .map(pod -> new Probe(
                        pod, CompletableFuture.supplyAsync(() -> listens(pod, port), Thread::startVirtualThread)))
                .toList();
        for (Probe probe : probes) {
            String listens = probe.listens().join().toString();
            if (!probe.pod().label(LISTENS).orElse("false").equals(listens))
                api.patch("pods/" + probe.pod().name(), Map.of("metadata", Map.of("labels", Map.of(LISTENS, listens))));
        }
    }

    private static boolean listens(Pod pod, int port) {
        Optional<String> address = pod.address();
        if (address.isEmpty() || pod.hasEnded()) return false;
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.get(), port), CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private String selector() {
        return "app.kubernetes.io/name=mobula,app.kubernetes.io/instance=" + release;
    }
}
