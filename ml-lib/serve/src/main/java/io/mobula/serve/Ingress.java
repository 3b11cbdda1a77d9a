package io.mobula.serve;

import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.api.spi.NodeSockets;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.endpoint.HttpEndpoints;
import io.mobula.serve.endpoint.TestRequests;
import io.mobula.serve.http.HttpHandler;
import io.mobula.serve.http.HttpLimits;
import io.mobula.serve.http.HttpListener;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.serve.routing.ListenHosts;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.serve.util.RunningActor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor that listens for HTTP requests and sends them to replicas. After a restart on another node it listens on that node. */
@Unlisted
final class Ingress implements Restorable<Table>, ServeMonitor.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);
    /** The time that a closing listener adds to the longest timeout of its deployments, so that clients can read their answers. */
    private static final Duration DRAIN = Duration.ofSeconds(30);

    private static final long REACH_SECONDS = 30;
    private static final long FIRST_TABLE_SECONDS = 1;
    /** How long a restarted ingress waits for its port, which the process of the earlier one may still hold if both run on the same host. */
    private static final Duration HANDOVER = Duration.ofSeconds(15);

    private static final long BIND_AGAIN_MILLIS = 50;
    private static final int FREE_PORT_TRIES = 5;
    /** How long a listener on a free port waits for the controller to say which port it had before. */
    private static final Duration EARLIER_PORT_LIMIT = Duration.ofSeconds(30);

    /**
     * The address and the limits of a listener.
     *
     * @param host the address to listen on, or {@link Serve#NODE_HOST}
     */
    record Settings(String host, int port, HttpLimits limits) {
        String actor() {
            return "ingress " + host + ":" + port;
        }

        Settings withHost(String other) {
            return new Settings(other, port, limits);
        }

        Settings withPort(int other) {
            return new Settings(host, other, limits);
        }
    }

    /** Creates a listener with TLS or CORS. */
    record Secured(Mobula mobula, ActorHandle<Controller> controller, Settings settings, ListenerSecurity security)
            implements ActorFactory<Ingress> {
        @Override
        public Ingress create() throws IOException, InterruptedException {
            return new Ingress(mobula, controller, settings, security);
        }
    }

    private final String controller;
    private final ListenerSecurity security;
    private final Router router;
    private final RequestRuns submitted;
    private final HttpListener listener;
    private final String uri;
    private final HttpLimits limits;
    /** Completes when the controller has stored the address, or could not be reached. */
    private final CompletableFuture<Void> registered;

    private boolean closed;

    Ingress(Mobula mobula, ActorHandle<Controller> controller, Settings settings)
            throws IOException, InterruptedException {
        this(mobula, controller, settings, ListenerSecurity.NONE);
    }

    private Ingress(Mobula mobula, ActorHandle<Controller> controller, Settings settings, ListenerSecurity security)
            throws IOException, InterruptedException {
        this.security = security;
        this.submitted = new RequestRuns(mobula);
        this.controller = controller.id();
        this.limits = settings.limits();
        Optional<ActorHandle<Ingress>> self = RunningActor.self(Ingress.class);
        String nodeHost = ListenHosts.of(RunningActor.node(), mobula.cluster().nodes());
        Settings here = settings.host().equals(Serve.NODE_HOST) ? settings.withHost(nodeHost) : settings;
        var opened = new CompletableFuture<HttpListener>();
        router = Router.own(controller, why -> {
            var _ = opened.thenAcceptAsync(open -> lost(open, self, why), Thread::startVirtualThread);
        });
        try {
            if (RunningActor.restarts() > 0) awaitTable(router);
            Duration patience = RunningActor.restarts() == 0 ? Duration.ZERO : HANDOVER;
            listener = reopen(
                    here,
                    earlierPort(controller, settings),
                    security.around(new HttpEndpoints(router::catalog, submitted), mobula),
                    patience,
                    sockets(mobula, here));
        } catch (IOException | InterruptedException | RuntimeException e) {
            router.close();
            throw e;
        }
        opened.complete(listener);
        uri = security.withScheme(ListenHosts.uri(
                ListenHosts.meansAnyNode(settings.host()) ? nodeHost : settings.host(), listener.port()));
        var address = new Listener(settings.actor(), uri);
        registered = CompletableFuture.runAsync(() -> register(controller, address), Thread::startVirtualThread);
    }

    /** Waits briefly for the routing table, because requests that come before it would be refused. */
    private static void awaitTable(Router router) {
        router.reached(1)
                .completeOnTimeout(false, FIRST_TABLE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** A free port that other machines can reach comes from the node's range, which firewalls know. */
    private static NodeSockets sockets(Mobula mobula, Settings settings) {
        return ListenHosts.isLoopback(settings.host()) ? NodeSockets.PLAIN : NodeSockets.of(mobula);
    }

    /** Returns the port that a listener on a free port had before its restart; empty if it had none, or if its port is fixed. */
    private static OptionalInt earlierPort(ActorHandle<Controller> controller, Settings settings) {
        if (settings.port() != 0) return OptionalInt.empty();
        try {
            return RetriedCalls.get(
                            () -> controller.withTimeout(EARLIER_PORT_LIMIT).call(Controller::listeners))
                    .stream()
                    .filter(listener -> listener.actor().equals(settings.actor()))
                    .mapToInt(Listener::port)
                    .findFirst();
        } catch (ActorException | TaskTimedOutException unknown) {
            LOG.warn(
                    "The controller did not say which port this listener had before, so it may get another one: {}."
                            + " `mobula serve status` prints its address.",
                    unknown.getMessage());
            return OptionalInt.empty();
        }
    }

    /** Opens the listener on its earlier port. If another program uses that port, opens it as the settings say. */
    static HttpListener reopen(
            Settings settings, OptionalInt earlierPort, HttpHandler handler, Duration patience, NodeSockets sockets)
            throws IOException, InterruptedException {
        if (earlierPort.isPresent()) {
            try {
                return open(settings.withPort(earlierPort.getAsInt()), handler, patience);
            } catch (IOException taken) {
                LOG.warn(
                        "The listener cannot use its earlier port {} again and gets another one: {}. `mobula serve"
                                + " status` prints its address.",
                        earlierPort.getAsInt(),
                        taken.getMessage());
            }
        }
        if (settings.port() != 0 || sockets.equals(NodeSockets.PLAIN)) return open(settings, handler, patience);
        for (int tried = 1; ; tried++) {
            int free;
            try (ServerSocketChannel probe = sockets.listen(settings.host(), 1)) {
                free = probe.socket().getLocalPort();
            }
            try {
                return open(settings.withPort(free), handler, Duration.ZERO);
            } catch (IOException takenSince) {
                if (tried == FREE_PORT_TRIES) throw takenSince;
            }
        }
    }

    private static void register(ActorHandle<Controller> controller, Listener address) {
        try {
            RetriedCalls.get(() -> controller.run(c -> c.listens(address)));
        } catch (MobulaException e) {
            LOG.warn(
                    "The controller could not store the address {}, so `mobula serve status` does not print it: {}",
                    address.uri(),
                    e.getMessage());
        }
    }

    /**
     * Opens the listener.
     *
     * @param patience how long to retry while the port is in use
     */
    static HttpListener open(Settings settings, HttpHandler handler, Duration patience)
            throws IOException, InterruptedException {
        var address = new InetSocketAddress(settings.host(), settings.port());
        long endNanos = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return HttpListener.open(address, settings.limits(), handler);
            } catch (IOException taken) {
                if (System.nanoTime() - endNanos >= 0) throw taken;
                Thread.sleep(BIND_AGAIN_MILLIS);
            }
        }
    }

    /** Closes the listener because the controller is gone or this process has lost its session. Without a controller the actor ends, too; without a session it may restart on another node. */
    private static void lost(HttpListener listener, Optional<ActorHandle<Ingress>> self, Throwable why) {
        listener.close();
        if (why instanceof ActorDiedException) self.ifPresent(ActorHandle::kill);
    }

    /** Whether this listener takes its orders from the controller with this actor id. */
    boolean follows(String other) {
        return controller.equals(other);
    }

    String uri() {
        return uri;
    }

    HttpLimits limits() {
        return limits;
    }

    ListenerSecurity security() {
        return security;
    }

    /** Answers with the address when the controller has stored it. */
    CompletionStage<String> registered() {
        return registered.thenApply(_ -> uri);
    }

    /** Answers when this listener uses the given version of the table or a newer one; false if that takes too long. */
    CompletionStage<Boolean> reached(long table) {
        return router.reached(table).completeOnTimeout(false, REACH_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public CompletionStage<ServeMonitor.TestAnswer> test(ServeMonitor.TestRequest request) {
        return TestRequests.send(router::catalog, submitted, request);
    }

    /** The current table. A restarted ingress uses it until the controller answers, because the controller may be restarting at the same time. */
    @Override
    public Table snapshot() {
        return router.view().table();
    }

    @Override
    public void restore(Table last) {
        router.apply(last);
    }

    /** Refuses new connections, waits for the answers to open requests, and closes the listener. Called before the actor is stopped, and by the runtime when the actor ends. */
    @Override
    public synchronized void close() {
        if (closed) return;
        closed = true;
        try {
            listener.drain(router.view().table().longestTimeout().plus(DRAIN));
        } catch (InterruptedException atOnce) {
            Thread.currentThread().interrupt();
        }
        listener.close();
        submitted.close();
        router.close();
    }
}
