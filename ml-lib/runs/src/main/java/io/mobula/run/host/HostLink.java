package io.mobula.run.host;

import io.mobula.api.ActorHandle;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorException;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The decider's connection to one host: one thread polls it, another sends it orders in batches. */
final class HostLink {
    private static final long RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(HostLink.class);

    /** Receives the events of the host, on the polling thread. */
    interface Listener {
        void claimed(HostLink host, List<AttemptId> held);

        void reported(HostLink host, HostReport report);

        void died(HostLink host);
    }

    final String name;
    final String node;
    private final HostDirectory directory;
    private final Listener listener;
    private final List<Order<Work>> outbox = new ArrayList<>();
    private final Set<ObjectRef<?>> calls = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ActorHandle<StepHost> actor;
    private volatile boolean detached;
    private boolean sending;

    HostLink(String name, String node, HostDirectory directory, Listener listener) {
        this.name = name;
        this.node = node;
        this.directory = directory;
        this.listener = listener;
    }

    void start() {
        Threads.start(() -> follow(() -> directory.start(name, node)));
    }

    void find() {
        Threads.start(
                () -> follow(() -> untilAnswered(() -> directory.find(name)).flatMap(found -> found)));
    }

    /** Sends an order soon. Results can be forgotten later, so those orders wait for another one or for a flush. */
    synchronized void send(Order<Work> order) {
        outbox.add(order);
        if (!(order instanceof Order.Forget)) flush();
    }

    synchronized void flush() {
        if (sending || outbox.isEmpty()) return;
        sending = true;
        Threads.start(this::sendAll);
    }

    /** Leaves the host and its steps to the next decider. */
    void detach() {
        detached = true;
        calls.forEach(call -> call.cancel());
    }

    /** Ends the host. Returns false, and does nothing, if a newer decider is responsible for it. */
    @CanIgnoreReturnValue
    boolean stop() {
        boolean responsible = untilAnswered(() -> directory.remove(name)).orElse(false);
        ActorHandle<StepHost> host = actor;
        if (responsible && host != null) host.kill();
        return responsible;
    }

    private void follow(Supplier<Optional<ActorHandle<StepHost>>> connect) {
        try {
            actor = connect.get().orElse(null);
            if (actor != null) {
                poll(actor);
                return;
            }
        } catch (RuntimeException failure) {
            warn(failure);
        }
        if (stop()) listener.died(this);
    }

    /** Returns when a newer decider has claimed the host, and throws when the host has died. */
    private void poll(ActorHandle<StepHost> host) {
        long token = directory.token();
        Optional<List<AttemptId>> held = await(host.call(steps -> steps.claim(token)));
        if (held.isEmpty()) return;
        listener.claimed(this, held.get());
        while (!detached) {
            HostReport report = await(host.callAsync(steps -> steps.poll(token)));
            if (report.status() == HostReport.Status.REPLACED) return;
            listener.reported(this, report);
        }
    }

    private void sendAll() {
        long token = directory.token();
        try {
            while (true) {
                List<Order<Work>> orders = takeOrders();
                if (orders.isEmpty()) return;
                await(Objects.requireNonNull(actor).run(steps -> steps.handle(token, orders)));
            }
        } catch (RuntimeException failure) {
            warn(failure);
            stop(); // the host has missed orders; its poll then reports the death
        }
    }

    private synchronized List<Order<Work>> takeOrders() {
        List<Order<Work>> orders = detached ? List.of() : List.copyOf(outbox);
        outbox.clear();
        sending = !orders.isEmpty();
        return orders;
    }

    /**
     * Repeats a request to the control plane until it is answered, because a failed request does not mean that the host
     * is dead. Empty once this link is detached.
     */
    private <T> Optional<T> untilAnswered(Supplier<T> request) {
        while (!detached) {
            try {
                return Optional.of(request.get());
            } catch (RuntimeException unavailable) {
                LOG.debug("No answer about {}", name, unavailable);
                Threads.pause(RETRY_MILLIS);
            }
        }
        return Optional.empty();
    }

    private void warn(RuntimeException failure) {
        if (detached || failure instanceof ActorException) return; // the steps that are lost report a death
        LOG.warn("Steps cannot run on node {} at the moment", node, failure);
    }

    @CanIgnoreReturnValue
    private <T extends @Nullable Object> T await(ObjectRef<T> answer) {
        calls.add(answer);
        try {
            if (detached) answer.cancel();
            return answer.get();
        } finally {
            calls.remove(answer);
        }
    }
}
