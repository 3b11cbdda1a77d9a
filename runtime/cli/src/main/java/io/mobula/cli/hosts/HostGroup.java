package io.mobula.cli.hosts;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorLock;
import io.mobula.report.Counts;
import io.mobula.ssh.SshConnection;
import io.mobula.ssh.Tunnels;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * The hosts on which one command works. A host that fails a step is left out of the later steps, and the others go on.
 * While the group is open, no other command can work on the hosts of its folder.
 */
final class HostGroup implements AutoCloseable {
    /** By default, the sshd of a jump host drops connections when ten logins are under way. */
    private static final int MAX_LOGINS_AT_ONCE = 8;

    @FunctionalInterface
    interface Step {
        void runOn(HostShell host) throws IOException, InterruptedException;
    }

    private final ClusterFolder folder;
    private final List<HostShell> hosts;
    private final SupervisorLock lock;
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    HostGroup(ClusterFolder folder, Collection<HostEntry> entries) {
        this.folder = folder;
        UUID cluster = folder.clusterId();
        hosts = entries.stream()
                .map(entry -> new HostShell(entry, folder, cluster))
                .toList();
        lock = SupervisorLock.tryTake(folder)
                .orElseThrow(
                        () -> new CommandFailed("Another command works on the cluster in %s. Wait until it has ended."
                                .formatted(folder.dir())));
    }

    /** On a terminal the logins take turns, so that the questions of {@code ssh} do not mix. */
    void logIn() throws InterruptedException {
        boolean canAsk = Console.isTerminal();
        var turns = new Semaphore(canAsk ? 1 : MAX_LOGINS_AT_ONCE);
        each("log in", host -> {
            turns.acquire();
            try {
                host.logIn(canAsk ? SshConnection.Prompts.ALLOWED : SshConnection.Prompts.NEVER);
            } finally {
                turns.release();
            }
        });
    }

    /**
     * Runs a step on all hosts that have not failed, and waits for its end on all of them.
     *
     * @param aim completes the words "could not"
     */
    void each(String aim, Step step) throws InterruptedException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            var ends = new LinkedHashMap<String, Future<?>>();
            for (HostShell host : healthy())
                ends.put(host.name(), threads.submit(() -> {
                    step.runOn(host);
                    return host;
                }));
            for (var end : ends.entrySet()) {
                try {
                    end.getValue().get();
                } catch (ExecutionException failed) {
                    String reason =
                            failed.getCause() instanceof CommandFailed known ? known.getMessage() : failed.getMessage();
                    failures.put(
                            end.getKey(), "  %s: could not %s.%n%s".formatted(end.getKey(), aim, reason.indent(4)));
                }
            }
        }
    }

    List<HostShell> healthy() {
        return hosts.stream().filter(host -> !failures.containsKey(host.name())).toList();
    }

    /** Fails with the step and the reason of each host that has failed, followed by this advice. */
    void requireNoFailure(String advice) {
        if (!failures.isEmpty())
            throw new CommandFailed("%d of %s failed.%n%s%s"
                    .formatted(
                            failures.size(),
                            Counts.of(hosts.size(), "host"),
                            String.join("", failures.values()),
                            advice));
    }

    /** Logs out, unless the connections serve as tunnels. */
    @Override
    public void close() {
        try (lock) {
            if (Tunnels.of(folder.dir()).isEmpty()) for (HostShell host : hosts) host.logOut();
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt(); // idle connections end by themselves
        }
    }
}
