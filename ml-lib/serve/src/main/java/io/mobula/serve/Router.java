package io.mobula.serve;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.Tracer;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.core.Load;
import io.mobula.serve.endpoint.Catalog;
import io.mobula.serve.endpoint.RouteTable;
import io.mobula.serve.endpoint.ServedDeployment;
import io.mobula.serve.routing.Timers;
import io.mobula.serve.util.Errors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the controller's {@link Table} up to date, with a {@link DeploymentClient} for each deployment in it. Each ingress has its own router; all handles of a process share one.
 *
 * <p>Thread safety: all methods from any thread.
 */
final class Router implements DeploymentClient.Notices {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    /** The longest time that a question for a newer table may take. */
    private static final Duration WATCH_LIMIT = Duration.ofSeconds(30);

    private static final Duration NOTICE_LIMIT = Duration.ofSeconds(5);
    private static final long AGAIN_MILLIS = 200;

    /** The routers that handles of this process use. A closed router is replaced at the next use. */
    private static final ConcurrentHashMap<Key, Router> SHARED = new ConcurrentHashMap<>();

    /** The number of open {@link Serve} objects in this process. */
    private static final ConcurrentHashMap<Key, Integer> USERS = new ConcurrentHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(SHARED::clear);
        ThisProgram.resetAtEachEnd(USERS::clear);
    }

    /** Identifies a controller in this process. Its id alone is the same in each embedded session. */
    private record Key(Object job, String controller) {
        static Key of(ActorHandle<Controller> controller) {
            return new Key(Providers.get().jobOf(controller), controller.id());
        }
    }

    /** A caller that waits for a table of at least this version. */
    private record Awaited(long version, CompletableFuture<Boolean> reached) {}

    /** A table with the clients of its deployments, and the catalog that listeners serve from it. */
    record View(Table table, Map<String, DeploymentClient> deployments, Catalog catalog) {
        /** The version of the table; 0 before the first table has come. */
        long version() {
            return table.version();
        }
    }

    private final ActorHandle<Controller> controller;
    private final Consumer<Throwable> whenLost;
    private final List<Awaited> awaited = new ArrayList<>();
    /** Open calls to the controller. They are cancelled when this router is closed. */
    private final Set<ObjectRef<?>> calls = ConcurrentHashMap.newKeySet();

    private volatile View view =
            new View(new Table(0, List.of()), Map.of(), new Catalog(0, Map.of(), new RouteTable(List.of())));

    private volatile boolean closed;
    private volatile boolean hasHandles;

    private Router(ActorHandle<Controller> controller, Consumer<Throwable> whenLost) {
        this.controller = controller;
        this.whenLost = whenLost;
    }

    /** Returns the router that all handles of this process share, and creates it at the first use. */
    static Router shared(ActorHandle<Controller> controller) {
        Key id = Key.of(controller);
        Router known = SHARED.get(id);
        if (known != null) return known;
        var made = new Router(controller, _ -> {});
        Router other = SHARED.putIfAbsent(id, made);
        if (other != null) return other;
        made.follow();
        return made;
    }

    /** Called when a {@link Serve} object is opened. */
    static void enter(ActorHandle<Controller> controller) {
        USERS.merge(Key.of(controller), 1, Integer::sum);
    }

    /** Called when a {@link Serve} object is closed. The last one closes the shared router. A handle that is used later creates a new router.
     *
     * @param isKept whether the deployments stay, so that other threads may be calling them
     */
    static void leave(ActorHandle<Controller> controller, boolean isKept) {
        if (USERS.computeIfPresent(Key.of(controller), (_, users) -> users == 1 ? null : users - 1) != null) return;
        Router last = SHARED.get(Key.of(controller));
        if (last != null && !(isKept && last.hasHandles)) last.close();
    }

    /**
     * Creates a router for a single user, who must close it.
     *
     * @param whenLost called with the reason when the controller has ended or this process has lost its session
     */
    static Router own(ActorHandle<Controller> controller, Consumer<Throwable> whenLost) {
        var made = new Router(controller, whenLost);
        made.follow();
        return made;
    }

    /** Notes that a handle uses this router. */
    void useForHandle() {
        if (!hasHandles) hasHandles = true;
    }

    Catalog catalog() {
        return view.catalog();
    }

    View view() {
        return view;
    }

    Optional<DeploymentClient> deployment(String deployment) {
        return Optional.ofNullable(view.deployments().get(deployment));
    }

    /** Completes with true when this router uses a table of at least this version, or with false when it is closed. */
    CompletableFuture<Boolean> reached(long version) {
        var reached = new CompletableFuture<Boolean>();
        synchronized (awaited) {
            if (view.version() < version && !closed) {
                awaited.add(new Awaited(version, reached));
                return reached;
            }
        }
        reached.complete(!closed);
        return reached;
    }

    @Unlisted
    private void follow() {
        if (closed) return;
        long known = view.version();
        try {
            ObjectRef<Table> next = controller.withTimeout(WATCH_LIMIT).callAsync(c -> c.watch(known));
            var _ = following(next).whenComplete(this::handleAnswer);
        } catch (RuntimeException refused) {
            handleAnswer(null, refused);
        }
    }

    private <T> CompletableFuture<T> following(ObjectRef<T> call) {
        calls.add(call);
        if (closed) call.cancel(); // close() may have run before it could see this call
        return call.toCompletableFuture().whenComplete((_, _) -> calls.remove(call));
    }

    private void handleAnswer(@Nullable Table table, @Nullable Throwable error) {
        if (closed) return;
        if (table != null) {
            apply(table);
            follow();
            view.deployments().forEach(this::reportRefused);
            return;
        }
        Throwable why = error == null ? new IllegalStateException("no table") : Errors.unwrapped(error);
        if (why instanceof SessionException || why instanceof ActorDiedException) {
            close();
            whenLost.accept(why);
        } else {
            LOG.debug("The controller of namespace serve did not answer; asking again: {}", why.toString());
            var _ = Timers.batches().schedule(this::follow, AGAIN_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Uses this table from now on, unless the router already has a newer one. */
    synchronized void apply(Table table) {
        View before = view;
        if (table.version() <= before.version()) return;
        var deployments = new LinkedHashMap<String, DeploymentClient>();
        var served = new LinkedHashMap<String, ServedDeployment>();
        var routes = new ArrayList<Catalog.Target>();
        for (Table.Entry entry : table.deployments()) {
            String name = entry.facts().name();
            DeploymentClient deployment = before.deployments().get(name);
            if (deployment == null) deployment = new DeploymentClient(entry, this, Tracer.of(controller));
            else deployment.update(entry);
            deployments.put(name, deployment);
            var http = new HttpCalls(deployment);
            served.put(name, http);
            for (Facts.Path route : entry.facts().routes()) routes.add(http.route(route));
        }
        view = new View(table, deployments, new Catalog(table.version(), served, new RouteTable(routes)));
        before.deployments().forEach((name, deployment) -> {
            if (!deployments.containsKey(name)) deployment.close();
        });
        completeAwaited();
    }

    private void completeAwaited() {
        var over = new ArrayList<Awaited>();
        synchronized (awaited) {
            awaited.removeIf(a -> (closed || a.version() <= view.version()) && over.add(a));
        }
        for (Awaited a : over) a.reached().complete(!closed);
    }

    @Override
    public void suspect(String replica) {
        tell(c -> c.suspect(replica));
    }

    @Override
    public void loaded(String deployment, Load load) {
        tell(c -> c.loaded(deployment, load));
    }

    private void reportRefused(String name, DeploymentClient deployment) {
        long requests = deployment.refused().getAndSet(0);
        if (requests > 0) tell(c -> c.refused(name, requests));
    }

    /** Sends the controller a notice that may be lost. The time limit keeps notices from piling up while it is away. */
    private void tell(ActorAction<Controller> notice) {
        try {
            var _ = following(controller.withTimeout(NOTICE_LIMIT).run(notice)).exceptionally(Router::logNotTold);
        } catch (RuntimeException gone) {
            logNotTold(gone);
        }
    }

    private static @Nullable Void logNotTold(Throwable gone) {
        LOG.debug("A notice did not reach the controller of serving: {}", gone.toString());
        return null;
    }

    /** Stops this router. Waiting requests are refused; running requests continue. */
    void close() {
        synchronized (awaited) {
            if (closed) return;
            closed = true;
        }
        for (ObjectRef<?> call : calls) call.cancel();
        for (DeploymentClient deployment : view.deployments().values()) deployment.close();
        completeAwaited();
        SHARED.remove(Key.of(controller), this);
    }
}
