package io.mobula.serve;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorQueueFullException;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Body;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.core.BatchGroup;
import io.mobula.serve.core.RoutingKey;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.KeyRule;
import io.mobula.serve.routing.PendingRequest;
import io.mobula.serve.routing.RoutedRef;
import io.mobula.serve.util.RetriedCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Handle}. It can be sent to other processes, where it uses the {@link Router} of that process. */
record RoutedHandle<A>(String name, ActorHandle<Controller> controller, Mobula mobula, Optional<Duration> limit)
        implements Handle<A> {
    private static final BatchGroup CALLS = BatchGroup.single(new CallKind.HandleCall());
    private static final long FIRST_TABLE_SECONDS = 10;

    /** Throws unless a deployment has this name and this class. */
    static void requireDeployed(ServeStatus status, String name, Class<?> type) {
        ServeStatus.DeploymentStatus there = status.deployments().stream()
                .filter(d -> d.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ServeException(
                        ServeException.Code.DEPLOYMENT_UNKNOWN,
                        "No deployment has the name " + name + ". Deploy it first.",
                        null));
        if (!there.type().equals(type.getName())) {
            throw new IllegalArgumentException(
                    "Deployment " + name + " is of class " + there.type() + ", not of " + type.getName());
        }
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call) {
        return call(call, Optional.empty());
    }

    <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call, Optional<RoutingKey> key) {
        DeploymentClient deployment = deployment();
        return ref(deployment, deployment.submit(call, CALLS, demands(deployment, key)));
    }

    @Override
    public <I, O> ObjectRef<O> callBatched(Route<? super A, List<I>, List<O>> method, I item) {
        return callBatched(method, item, Optional.empty());
    }

    @SuppressWarnings("unchecked") // replicas hold an A, and items of a group are of its method's type
    <I, O> ObjectRef<O> callBatched(Route<? super A, List<I>, List<O>> method, I item, Optional<RoutingKey> key) {
        Body body = Body.of(method);
        if (body.captured().length > 0) {
            throw new IllegalArgumentException("A batched call on deployment " + name
                    + " captures values, so it cannot share a batch with other calls. Use a method reference, or"
                    + " pass the values in the item");
        }
        DeploymentClient deployment = deployment();
        var kind = new CallKind.HandleBatch(
                body.code(), (Route<Object, List<Object>, List<Object>>) (Route<?, ?, ?>) method, deployment.repeat());
        return ref(deployment, deployment.submit(item, deployment.batched(kind), demands(deployment, key)));
    }

    private Demands demands(DeploymentClient deployment, Optional<RoutingKey> key) {
        if (key.isEmpty() && deployment.facts().keyRule().objectPerKey())
            throw new IllegalStateException(
                    "Deployment " + name + " has an object for each key, so a call needs one: use withKey(key)");
        return new Demands(Optional.empty(), limit, key);
    }

    @SuppressWarnings("unchecked") // the answer is the call's
    private <R extends @Nullable Object> ObjectRef<R> ref(DeploymentClient deployment, PendingRequest request) {
        if (request.answer().isCompletedExceptionally()
                && request.answer().exceptionNow() instanceof ActorQueueFullException full) throw full;
        return new RoutedRef<>(
                (CompletableFuture<R>) request.answer(),
                () -> {
                    if (request.answer().isDone()) return false;
                    deployment.cancel(request, new CancellationException("the caller cancelled the request"));
                    return true;
                },
                mobula);
    }

    private DeploymentClient deployment() {
        Router router = Router.shared(controller);
        router.useForHandle();
        if (router.view().version() == 0) first(router);
        return router.deployment(name)
                .orElseThrow(() -> new ServeException(
                        Code.DEPLOYMENT_UNKNOWN,
                        "Deployment " + name + " cannot be called: no deployment has this name. Deploy it first.",
                        null));
    }

    private void first(Router router) {
        try {
            router.reached(1).get(FIRST_TABLE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "The wait for deployment " + name + " was interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new ActorUnavailableException(
                    ErrorCode.ACTOR_UNAVAILABLE,
                    "Deployment " + name + " cannot be called: the controller of serving did not answer within "
                            + FIRST_TABLE_SECONDS + " s. Try again; `mobula status` shows whether nodes are missing",
                    Map.of("deployment", name),
                    e);
        }
    }

    @Override
    public Handle<A> withTimeout(Duration longest) {
        return new RoutedHandle<>(name, controller, mobula, Optional.of(longest));
    }

    @Override
    public Handle<A> withKey(String key) {
        Optional<String> problem = KeyRule.problem(key);
        if (problem.isPresent())
            throw new IllegalArgumentException("The key of a call to deployment " + name + " " + problem.get());
        return new KeyedHandle<>(this, key);
    }

    @Override
    public ServeStatus.DeploymentStatus status() {
        return RetriedCalls.get(() -> controller.call(Controller::status)).deployments().stream()
                .filter(d -> d.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ServeException(
                        Code.DEPLOYMENT_UNKNOWN,
                        "Deployment " + name + " has no status: no deployment has this name",
                        null));
    }
}
