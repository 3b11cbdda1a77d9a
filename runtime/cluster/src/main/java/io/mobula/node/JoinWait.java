package io.mobula.node;

import io.mobula.api.error.MobulaException;
import io.mobula.call.Gate;
import io.mobula.call.NotReadyListener;
import io.mobula.call.PeerNames;
import io.mobula.call.Purpose;
import io.mobula.call.RejectCode;
import io.mobula.call.TlsAnswering;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Explains a long wait of a starting node for its control nodes: in the node's log, and to commands that ask it. */
final class JoinWait implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(JoinWait.class);

    /** Most nodes have joined after this time, and need no explanation. */
    private static final Duration ANSWER_AFTER = Duration.ofSeconds(3);

    private static final Duration FIRST_LOG_AFTER = Duration.ofSeconds(10);
    private static final Duration LOG_EVERY = Duration.ofMinutes(1);

    private final NodeSetup setup;
    private final CountDownLatch ended = new CountDownLatch(1);
    private Optional<NotReadyListener> listener = Optional.empty();

    private JoinWait(NodeSetup setup) {
        this.setup = setup;
    }

    static JoinWait begin(NodeSetup setup) {
        var wait = new JoinWait(setup);
        Threads.daemon("mobula-join-wait").start(wait::explain);
        return wait;
    }

    private void explain() {
        try {
            if (endsWithin(ANSWER_AFTER)) return;
            listen();
            for (Duration pause = FIRST_LOG_AFTER; !endsWithin(pause); pause = LOG_EVERY) LOG.warn("{}.", reason());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean endsWithin(Duration time) throws InterruptedException {
        return ended.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String reason() {
        return ControlNodeCheck.explain(setup.name(), setup.config().control().nodes(), ControlNodeCheck::answers);
    }

    /** Answers at the node's port from now on. */
    synchronized void listen() {
        if (ended.getCount() == 0
                || listener.isPresent()
                || setup.config().node().port() == 0) return;
        Gate refusal = hello -> new Gate.Verdict.Rejected(
                RejectCode.NOT_READY,
                hello.purpose() instanceof Purpose.Attach ? reason() : setup.name() + " is starting");
        try {
            listener = Optional.of(new NotReadyListener(
                    new InetSocketAddress(setup.place().host(), setup.place().port()),
                    setup.gate(refusal),
                    setup.tls().map(own -> new TlsAnswering(own, PeerNames.UNKNOWN))));
        } catch (MobulaException taken) {
            LOG.debug("Commands cannot ask this node why it waits: {}", taken.getMessage());
        }
    }

    /** Frees the node's port. */
    @Override
    public synchronized void close() {
        ended.countDown();
        listener.ifPresent(NotReadyListener::close);
    }
}
