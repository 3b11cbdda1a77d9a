package io.mobula.serve;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.serve.core.FleetEffect.Reason;
import io.mobula.serve.http.HttpLimits;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.serve.routing.ListenHosts;
import io.mobula.serve.util.Arguments;
import io.mobula.serve.util.FunctionCheck;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.serve.util.Waits;
import io.mobula.workflow.StepContext;
import java.io.Serializable;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The implementation of {@link Serve} in the user's program. It starts the actors that serve, and waits for them. */
final class Serving implements Serve {
    private static final Logger LOG = LoggerFactory.getLogger(Serving.class);
    private static final Duration FOREVER = Duration.ofDays(10_000);

    /** How long Ctrl-C waits for {@link #close()}, beyond the longest timeout of a deployment. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(40);

    private final Mobula mobula;
    private final Mobula namespace;
    private final ActorHandle<Controller> controller;
    private final OwnListeners listeners;
    private final String id = UUID.randomUUID().toString();

    /** Completes with false when {@link #close()} has finished. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    /** Guards the fields below. */
    private final Object lock = new Object();

    /** The names of the deployments of this object, by the number of their version. Failed deploys are removed. */
    private final Map<Long, String> deployed = new LinkedHashMap<>();

    private HttpLimits limits = HttpLimits.defaults();
    private volatile ListenerSecurity security = ListenerSecurity.NONE;
    private volatile boolean needsTokens = true;
    private boolean kept;
    private boolean closed;

    private Serving(Mobula mobula, Mobula namespace, ActorHandle<Controller> controller) {
        this.mobula = mobula;
        this.namespace = namespace;
        this.controller = controller;
        this.listeners = new OwnListeners(mobula, controller);
        Router.enter(controller);
    }

    static Serving on(Mobula mobula) {
        Mobula namespace = mobula.withNamespace(NAMESPACE);
        ActorHandle<Controller> controller = namespace
                .actor()
                .name(Controller.NAME)
                .maxRestarts(-1)
                .detached()
                .getOrStart(Controller.class, () -> new Controller(mobula));
        return new Serving(mobula, namespace, controller);
    }

    @Override
    public Serve limits(HttpLimits next) {
        listeners
                .last()
                .ifPresent(open ->
                        LOG.warn("The listener {} keeps its limits: call limits(…) before http(…)", open.uri()));
        synchronized (lock) {
            limits = next;
        }
        return this;
    }

    @Override
    public Serve cors(String... origins) {
        return secure(security.withOrigins(List.of(origins)));
    }

    @Override
    public Serve tls(String secret) {
        return secure(security.withTls(mobula, secret));
    }

    @Override
    public Serve withoutTokens() {
        needsTokens = false;
        return this;
    }

    private Serve secure(ListenerSecurity next) {
        if (listeners.last().isPresent()) throw new IllegalStateException("Call tls(…) and cors(…) before http(…)");
        security = next;
        return this;
    }

    @Override
    public Serve http(int port) {
        return http("127.0.0.1", port);
    }

    @Override
    public Serve http(String host, int port) {
        Ingress.Settings settings;
        synchronized (lock) {
            settings = new Ingress.Settings(host, port, limits);
        }
        Mobula session = mobula;
        ActorHandle<Controller> to = controller;
        namespace.find(Ingress.class, settings.actor()).ifPresent(this::endIfOutlived);
        if (needsTokens) new Exposure(mobula, controller).checkListener(settings);
        Optional<Cluster.Node> owner = ListenHosts.owner(host, mobula.cluster().nodes());
        ActorHandle<Ingress> ingress = ListenHosts.placed(namespace, host, owner)
                .name(settings.actor())
                .maxRestarts(-1)
                .maxConcurrency(4)
                .detached()
                .getOrStart(
                        Ingress.class,
                        security.equals(ListenerSecurity.NONE)
                                ? () -> new Ingress(session, to, settings)
                                : new Ingress.Secured(session, to, settings, security));
        try {
            var listener = new Listener(
                    settings.actor(), ingress.callAsync(Ingress::registered).get());
            listener.requireLimits(ingress, settings.limits());
            listener.requireSecurity(ingress, security);
            listeners.add(listener, ingress, host, owner);
            return this;
        } catch (WaitInterruptedException | ServeException e) {
            throw e;
        } catch (MobulaException e) {
            throw Listener.notStarted(settings, e);
        }
    }

    @Override
    public <A> Deployment<A> deployment(String name, Class<A> type) {
        return Deployment.of(name, type).on(this);
    }

    ModelPins pins() {
        return new ModelPins(mobula, controller);
    }

    /** Applies {@link FunctionCheck} to a factory or a route. */
    void check(Serializable function) {
        FunctionCheck.check(mobula, function);
    }

    SentFiles read(String deployment, List<Path> files) {
        return SentFiles.read(mobula, deployment, files, SentFiles.LOCAL_BYTES);
    }

    <A> Handle<A> deploy(Facts facts, VersionIdentity identity, Blueprints blueprints, DeployLog progress) {
        if (needsTokens) new Exposure(mobula, controller).checkDeployment(facts);
        progress.stage(() -> "storing its code, files and captured values on the nodes");
        ActorHandle<Starter> starter = starter("starter " + facts.name() + " " + UUID.randomUUID(), blueprints);
        long version;
        try {
            String serve = id;
            version = RetriedCalls.get(() -> controller.call(c -> c.deploy(facts, identity, starter, serve)));
        } catch (MobulaException e) {
            starter.kill();
            throw e.cause(ServeException.class).<RuntimeException>map(x -> x).orElse(e);
        }
        boolean late;
        synchronized (lock) {
            late = closed && !kept;
            if (!late) deployed.put(version, facts.name());
        }
        if (late) {
            remove(Set.of(facts.name()));
            throw VersionChanges.failure(
                    facts.name(),
                    "deployed",
                    new DeployProgress.Failed(Reason.REMOVED, "this Serve object was closed during the deploy", null));
        }
        String name = facts.name();
        progress.stage(() -> controller
                .call(c -> c.state(name))
                .get()
                .map(state -> DeployLog.replicas(namespace, state))
                .orElse("ending"));
        try {
            reach(new VersionChanges(controller).await(facts.name(), version, "deployed"));
        } catch (ServeException failed) {
            giveUp(facts.name(), version);
            throw failed;
        }
        nameKeptAtEnd();
        return new RoutedHandle<>(facts.name(), controller, mobula, Optional.empty());
    }

    /** Starts the actor that starts the replicas. Returns when the blueprints and the values of all refs in them are stored, so that they outlive this program. */
    private ActorHandle<Starter> starter(String name, Blueprints blueprints) {
        List<ObjectRef<?>> refs = blueprints.refs();
        if (!refs.isEmpty()) mobula.await(refs, refs.size(), FOREVER);
        for (ObjectRef<?> ref : refs) if (ref.state() != Future.State.SUCCESS) ref.get();
        Mobula session = mobula;
        var room = new Starter.Room(
                blueprints.each(), CallSlots.concurrency(blueprints), blueprints.variablesOfProcesses(mobula));
        ObjectRef<Blueprints> made = blueprints.put(mobula);
        boolean readsSavedCopies = !FunctionCheck.isEmbedded(mobula);
        try {
            ActorBuilder actor = namespace.actor().name(name).maxRestarts(-1).detached();
            if (blueprints.image().isPresent()) return ImageStarter.create(actor, name, room, made);
            return actor.start(() -> new Starter(session, room, made));
        } finally {
            if (readsSavedCopies) {
                made.release();
                blueprints.files().release();
            }
        }
    }

    /** Stored starters name this method, and have blueprints that need the migration (ADR 101). */
    @SuppressWarnings({"unused", "UnusedMethod"})
    private static Starter lambda$deploy$72a225c8$1(Mobula mobula, Blueprints stored) {
        var room = new Starter.Room(stored.each(), stored.maxOngoing(), Map.of());
        return new Starter(mobula, room, mobula.put((Blueprints) Migration.get().withRefs(stored, mobula)));
    }

    /** Forgets a failed deploy, so that {@link #close()} does not remove an earlier version that still serves under this name. */
    private void giveUp(String name, long version) {
        awaitGone(name);
        synchronized (lock) {
            deployed.remove(version);
        }
    }

    @Override
    public <A> Handle<A> handle(String name, Class<A> type) {
        RoutedHandle.requireDeployed(status(), name, type);
        return new RoutedHandle<>(name, controller, mobula, Optional.empty());
    }

    /** Ends a listener that belongs to an earlier controller, which has ended. Such a listener also ends by itself, but may not have noticed yet. Its port is free when this method returns. */
    private void endIfOutlived(ActorHandle<Ingress> ingress) {
        String present = mobula.withNamespace(Serve.NAMESPACE)
                .find(Controller.class, Controller.NAME)
                .orElse(controller)
                .id();
        try {
            if (ingress.call(i -> i.follows(present)).get()) return;
            ingress.run(Ingress::close).get();
            ingress.stop().get();
        } catch (ActorDiedException ended) {
            LOG.debug("The listener had already ended: {}", ended.getMessage());
        }
    }

    /** Waits until the listeners and the handles of this process use at least this version of the routing table. */
    private void reach(long table) {
        listeners.callEach(ingress -> RetriedCalls.get(() -> ingress.callAsync(i -> i.reached(table))));
        Router.shared(controller).reached(table).join();
    }

    @Override
    public void promote(String name, int percent) {
        reach(new VersionChanges(controller).promote(name, Arguments.percent(100, "The share", percent)));
    }

    @Override
    public void rollback(String name) {
        reach(pins().around(name, Optional.empty(), () -> new VersionChanges(controller).rollBack(name)));
    }

    @Override
    public void remove(String name) {
        synchronized (lock) {
            deployed.values().removeIf(name::equals);
        }
        ModelPins pins = pins();
        Collection<String> models = pins.kept(name).values();
        if (RetriedCalls.get(() -> controller.call(c -> c.remove(name)))) awaitGone(name);
        pins.release(name, models);
    }

    /** Waits for a removal that is in progress, and for the runs of the deployment's finished rollouts. */
    private void awaitGone(String name) {
        for (boolean gone = false; !gone; ) gone = RetriedCalls.get(() -> controller.callAsync(c -> c.gone(name)));
    }

    @Override
    public ServeStatus status() {
        return RetriedCalls.get(() -> controller.call(Controller::status));
    }

    @Override
    public URI uri() {
        boolean isClosed;
        synchronized (lock) {
            isClosed = closed;
        }
        Optional<Listener> own = isClosed ? listeners.last() : listeners.lastAfterMoves();
        if (own.isPresent() && isClosed) return URI.create(own.get().uri());
        Listener last = own.or(() -> Listener.all(mobula).reversed().stream().findFirst())
                .orElseThrow(() -> new IllegalStateException("The cluster has no listener: call http(port) first"));
        return new ServeMonitor(mobula.withNamespace(NAMESPACE))
                .reach(new ServeMonitor.Address(last.actor(), last.uri()));
    }

    @Override
    public void await() {
        Router router = Router.shared(controller);
        Duration limit = CLOSE_LIMIT.plus(router.view().table().longestTimeout());
        try (var _ = ShutdownTask.register("serve-close", limit, this::close)) {
            boolean following = true;
            while (following && !ended.isDone()) {
                Router.View view = router.view();
                synchronized (lock) {
                    if (view.version() > 0
                            && Collections.disjoint(
                                    deployed.values(), view.deployments().keySet())) break;
                }
                following = Waits.of(router.reached(view.version() + 1).applyToEither(ended, more -> more));
            }
            boolean closing;
            synchronized (lock) {
                closing = closed;
            }
            // The caller may close the session next, which the other thread's close() still needs.
            if (closing) Waits.of(ended);
            else if (!following) Serve.status(mobula); // throws if the session was lost
        }
    }

    @Override
    public Serve keep() {
        synchronized (lock) {
            kept = true;
        }
        nameKeptAtEnd();
        return this;
    }

    private void nameKeptAtEnd() {
        List<String> names;
        synchronized (lock) {
            names = kept ? List.copyOf(deployed.values()) : List.of();
        }
        // A step keeps a deployment for the later steps of the same program.
        if (names.isEmpty() || StepContext.find().isPresent() || !FunctionCheck.isEmbedded(mobula)) return;
        for (String name : names) RunStorage.of(namespace).nameAtEnd("Kept deployments", name, () -> isDeployed(name));
    }

    /** Another {@code Serve} may have removed it. */
    private boolean isDeployed(String name) {
        try {
            return status().deployments().stream().anyMatch(one -> one.name().equals(name));
        } catch (MobulaException ended) {
            return !(ended instanceof ActorDiedException); // the controller ends with its last deployment
        }
    }

    @Override
    public void close() {
        Set<String> own;
        boolean stays;
        synchronized (lock) {
            if (closed) return;
            closed = true;
            stays = kept;
            own = Set.copyOf(deployed.values());
        }
        // The deployments would outlive this program, so an interrupt must not stop their removal.
        boolean interrupted = Thread.interrupted();
        try {
            if (!stays) remove(own);
            // The runs of finished rollouts would stay paused if they did not end before an embedded session.
            else if (FunctionCheck.isEmbedded(mobula)) own.forEach(this::awaitGone);
        } catch (MobulaException e) {
            LOG.warn("Could not remove all deployments when closing Serve: {}", e.getMessage());
        } finally {
            Router.leave(controller, stays);
            ended.complete(false);
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private void remove(Set<String> own) {
        for (String name : own) remove(name);
        if (!controllerEnds()) return;
        listeners.end();
        controller.kill();
        controller.stop().get(); // kill does not wait, and the next Serve must not find this controller
    }

    private boolean controllerEnds() {
        try {
            return RetriedCalls.get(() -> controller.call(Controller::endIfEmpty));
        } catch (ActorDiedException already) {
            return true; // another program has ended it at the same time
        }
    }
}
