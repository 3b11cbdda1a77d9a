package io.mobula.examples.digits;

import io.mobula.api.Mobula;
import io.mobula.serve.ServeStatus.ReplicaStatus;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sends images to the deployment that a run has left, as any HTTP client would. */
record ServeClient(Mobula mobula, URI uri, Faults faults, PrintStream out) {
    /** The longest wait for the replacement of a lost replica. */
    private static final Duration REPLACED_WITHIN = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * The result of the serving stage.
     *
     * @param predictions the predicted digit of each image
     * @param replaced the new replicas that replaced lost ones, with their nodes
     */
    record Served(URI uri, LoadGenerator.Figures load, String predictions, List<String> replaced) {}

    /** @param rounds how often each image is sent */
    Served send(Digits images, int rounds) throws InterruptedException {
        List<ReplicaStatus> first = ready();
        out.println("  " + uri + ", " + first.size() + " replicas on " + String.join(" and ", nodes(first)));
        var load = new LoadGenerator(uri, images, rounds, () -> faults.cause(Pipeline.SERVE, () -> nodes(ready())));
        LoadGenerator.Figures figures = load.run();
        List<String> replaced = faults.killed(Pipeline.SERVE).isPresent() ? replaced(first) : List.of();
        return new Served(uri, figures, load.predictions(), replaced);
    }

    void printCurlCommand(Digits digits) {
        String image = Arrays.toString(digits.image(0)).replace(" ", "");
        out.println("  It shows a " + digits.labels()[0] + ":");
        out.println("  curl -H 'Content-Type: application/json' -d '{\"pixels\":" + image + "}' " + uri);
    }

    private List<ReplicaStatus> ready() {
        return ServeStep.replicas(mobula).stream()
                .filter(replica -> replica.state().equals("READY"))
                .toList();
    }

    private static Set<String> nodes(List<ReplicaStatus> replicas) {
        return replicas.stream().map(ReplicaStatus::node).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until there are as many replicas as before. */
    private List<String> replaced(List<ReplicaStatus> before) throws InterruptedException {
        Set<String> known = before.stream().map(ReplicaStatus::id).collect(Collectors.toSet());
        long endNanos = System.nanoTime() + REPLACED_WITHIN.toNanos();
        while (true) {
            List<ReplicaStatus> now = ready();
            List<ReplicaStatus> successors = now.stream()
                    .filter(replica -> !known.contains(replica.id()))
                    .toList();
            if ((now.size() == ServeStep.REPLICAS && !successors.isEmpty()) || System.nanoTime() > endNanos) {
                return successors.stream()
                        .map(replica -> replica.id() + " on " + replica.node())
                        .toList();
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
