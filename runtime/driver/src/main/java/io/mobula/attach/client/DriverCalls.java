package io.mobula.attach.client;

import io.mobula.attach.client.PeerRequests.Reply;
import io.mobula.attach.message.DriverNeed;
import io.mobula.attach.message.Listening;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Dialer;
import io.mobula.call.PeerAddresses;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.JobSpec;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Reaches drivers from a node or an executor, through their homes (ATT-7).
 *
 * <p>The control log knows only a driver's first home. If the driver has left that node, the leader is asked for the next
 * one. All nodes are asked only if it cannot tell. The home that answers is remembered.
 *
 * <p>Thread safety: any thread.
 */
public final class DriverCalls implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /** The number of times that only the known home is asked. A driver that has just left is declared dead meanwhile. */
    private static final int TRIES_AT_KNOWN_HOME = 3;

    /** The time that a driver gets to dial before it is called again. */
    private static final Duration TIME_TO_DIAL = Duration.ofSeconds(2);

    /** The pause before the first call, in which a driver that already dials usually arrives. */
    private static final Duration HEAD_START = Duration.ofMillis(20);

    private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(2);

    /** The node at which a driver listens. */
    record Home(ProcessId node, Listening how) {}

    private final ControlClient control;
    private final Predicate<ProcessId> isDead;
    private final PeerRequests peers;
    private final Map<ProcessId, ProcessId> homes = new ConcurrentHashMap<>();
    private final Set<ToNode.CallDriver> calling = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param dialer connects as this process */
    public DriverCalls(ControlClient control, Dialer dialer, PeerAddresses addresses, Predicate<ProcessId> isDead) {
        this.control = control;
        this.isDead = isDead;
        this.peers = new PeerRequests(dialer, addresses);
    }

    PeerRequests peers() {
        return peers;
    }

    /** Asks the driver to dial this process, again and again while the connection is missing. Returns at once. */
    public void askToDial(ProcessId driver, DriverNeed need, BooleanSupplier missing) {
        var call = new ToNode.CallDriver(driver, need);
        if (!calling.add(call)) return;
        Threads.virtual("call-" + driver).start(() -> {
            try {
                awaitClose(HEAD_START);
                while (reach(call, missing).isPresent()) awaitClose(TIME_TO_DIAL);
            } finally {
                calling.remove(call);
            }
            if (isWanted(driver, missing)) askToDial(driver, need, missing); // a need that arose since the last check
        });
    }

    /** Asks the driver for one connection that this node can forward (ATT-8). Returns at once. */
    public void askToCallBack(ProcessId driver, BooleanSupplier wanted) {
        Threads.virtual("call-" + driver)
                .start(() -> reach(new ToNode.CallDriver(driver, DriverNeed.CALL_BACK), wanted));
    }

    /** Repeats the call until the driver's home answers. Empty if the driver is dead or the call is no longer wanted. */
    Optional<Home> reach(ToNode.CallDriver call, BooleanSupplier wanted) {
        Duration pause = FIRST_PAUSE;
        for (int tries = 0; isWanted(call.driver(), wanted); tries++) {
            control.follow(call.driver()); // only its death ends the calls
            Optional<ProcessId> known = knownHome(call.driver());
            Optional<Home> home =
                    known.isPresent() && tries < TRIES_AT_KNOWN_HOME ? callAt(known.get(), call) : search(call);
            if (home.isPresent()) {
                homes.put(call.driver(), home.get().node());
                if (isDead.test(call.driver())) homes.remove(call.driver());
                return home;
            }
            awaitClose(pause);
            if (pause.compareTo(LONGEST_PAUSE) < 0) pause = pause.multipliedBy(2);
        }
        return Optional.empty();
    }

    private boolean isWanted(ProcessId driver, BooleanSupplier wanted) {
        return closed.getCount() > 0 && !isDead.test(driver) && wanted.getAsBoolean();
    }

    /** The latest home that this process knows of, if that node still lives. */
    private Optional<ProcessId> knownHome(ProcessId driver) {
        return Optional.ofNullable(homes.get(driver))
                .or(() -> inTime(control.job(driver).thenApply(JobSpec::home)))
                .filter(nodes()::contains);
    }

    private static <T> Optional<T> inTime(CompletionStage<T> lookup) {
        try {
            return Optional.of(lookup.toCompletableFuture()
                    .orTimeout(LOOKUP_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                    .join());
        } catch (CompletionException unanswered) {
            return Optional.empty();
        }
    }

    private Optional<Home> search(ToNode.CallDriver call) {
        return inTime(control.homeOf(call.driver()))
                .map(named -> named.filter(nodes()::contains).flatMap(node -> callAt(node, call)))
                .orElseGet(() -> callEverywhere(call));
    }

    private List<ProcessId> nodes() {
        return control.view().nodes().stream().map(ClusterView.Node::process).toList();
    }

    private Optional<Home> callAt(ProcessId node, ToNode.CallDriver call) {
        return peers.ask(node, call) instanceof Reply.Answered(ToDriver.Listens(Listening how))
                ? Optional.of(new Home(node, how))
                : Optional.empty();
    }

    /** Asks all nodes at once, and returns with the first that is the home. */
    private Optional<Home> callEverywhere(ToNode.CallDriver call) {
        var found = new CompletableFuture<Optional<Home>>();
        CompletableFuture<?>[] asked = nodes().stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> callAt(node, call).ifPresent(home -> found.complete(Optional.of(home))),
                        work -> Threads.virtual("call-" + call.driver()).start(work)))
                .toArray(CompletableFuture[]::new);
        var _ = CompletableFuture.allOf(asked).whenComplete((_, _) -> found.complete(Optional.empty()));
        return found.join();
    }

    /** A thread that slept on after the close would keep its executor from running another job. */
    private void awaitClose(Duration limit) {
        try {
            var _ = closed.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) LockSupport.parkNanos(left);
    }

    /** Forgets the home of a process that was declared dead. */
    public void died(ProcessId process) {
        homes.remove(process);
    }

    @Override
    public void close() {
        closed.countDown();
        peers.close();
    }
}
