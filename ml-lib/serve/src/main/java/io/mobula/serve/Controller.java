package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.api.spi.Unlisted;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.Load;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.serve.util.RunningActor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The actor that decides which replicas run on the cluster. Its name is {@value #NAME}, in the namespace {@code serve}.
 *
 * <p>It passes all calls to one thread, where a {@link DeploymentManager} keeps the state.
 */
@Unlisted
final class Controller implements Restorable<ControllerSnapshot>, ServeMonitor.Controller, AutoCloseable {
    static final String NAME = ServeMonitor.CONTROLLER;

    private static final long TICK_MILLIS = 100;

    private final Mobula mobula;
    private final ScheduledThreadPoolExecutor loop;
    private final ExecutorService answers = Executors.newThreadPerTaskExecutor(SubmitLimit.exempt(
            Thread.ofVirtual().name("mobula-serve-answer-", 0).factory()));
    private final DeploymentManager manager;

    Controller(Mobula mobula) {
        this.mobula = mobula;
        loop = new ScheduledThreadPoolExecutor(
                1,
                SubmitLimit.exempt(Thread.ofPlatform()
                        .daemon()
                        .name("mobula-serve-controller")
                        .factory()));
        loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        manager = new DeploymentManager(mobula.withNamespace(Serve.NAMESPACE), loop);
        BooleanSupplier processEnding = RunningActor.processEnding();
        // A controller that is about to move starts nothing, because no further snapshot would tell its successor.
        Runnable tick = () -> {
            if (processEnding.getAsBoolean()) manager.answerOpenCalls();
            else manager.tick();
        };
        var _ = loop.scheduleAtFixedRate(tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private <R> R inLoop(Callable<R> work) throws Exception {
        try {
            return loop.submit(work).get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Exception cause) throw cause;
            throw failed;
        }
    }

    /** Runs work in the loop and completes the returned stage on another thread: the runtime's reaction may block on a call that itself needs the loop. */
    private <R> CompletionStage<R> later(Callable<CompletionStage<R>> work) {
        var answer = new CompletableFuture<R>();
        loop.execute(() -> {
            try {
                var _ = work.call().whenCompleteAsync((value, error) -> end(answer, value, error), answers);
            } catch (Exception e) {
                answers.execute(() -> answer.completeExceptionally(e));
            }
        });
        return answer;
    }

    private static <R> void end(CompletableFuture<R> answer, R value, @Nullable Throwable error) {
        if (error == null) answer.complete(value);
        else answer.completeExceptionally(error);
    }

    /**
     * Starts a deploy.
     *
     * @param serve the id of the {@link Serving} that deploys; shows whether two programs chose the same name
     * @return the number of the new version
     */
    long deploy(Facts facts, VersionIdentity identity, ActorHandle<Starter> starter, String serve) throws Exception {
        return inLoop(() -> manager.deploy(facts, identity, starter, serve));
    }

    Optional<DeploymentState> state(String name) throws Exception {
        return inLoop(() -> manager.state(name));
    }

    /** Gives the candidate with this version number another share of the requests. */
    void promote(String name, long version, int percent) throws Exception {
        checkModel(version);
        inLoop(Executors.callable(() -> {
            if (manager.promote(name, version, percent)) manager.runs().promoted(version, percent);
        }));
    }

    /**
     * Like {@link #promote}, for the run of the rollout, which needs no report of it. Returns false, and has no effect, if
     * the run has not seen all reports yet: those promotions are newer than its decision.
     */
    boolean promoteForRun(String name, long version, int percent, int seenReports) throws Exception {
        checkModel(version);
        inLoop(() -> manager.runs().written()).join(); // a restarted controller first counts its earlier reports
        return inLoop(() -> {
            boolean isNewest = manager.runs().reports(version) <= seenReports;
            if (isNewest) manager.promote(name, version, percent);
            return isNewest;
        });
    }

    private void checkModel(long version) throws Exception {
        inLoop(() -> manager.model(version)).ifPresent(model -> DeployedModel.checkPromotion(mobula, model));
    }

    /** Starts the return from the version with this number to the one before it. */
    void rollBack(String name, long version) throws Exception {
        inLoop(Executors.callable(() -> manager.rollBack(name, version)));
    }

    /** Takes the digests of the files that a replica's factory has read. Returns a file that does not fit its version. */
    Optional<String> hasRead(String replica, Map<String, String> files) throws Exception {
        return inLoop(() -> manager.hasRead(replica, files));
    }

    /** Takes a router's report about a deployment that scales. */
    void loaded(String name, Load load) throws Exception {
        inLoop(Executors.callable(() -> manager.loaded(name, load)));
    }

    /** Starts the removal of a deployment. Returns false if no deployment has this name. */
    boolean remove(String name) throws Exception {
        return inLoop(() -> manager.remove(name));
    }

    /** Answers when the deploy has ended, or after a few seconds with {@link DeployProgress.Pending}. */
    CompletionStage<DeployProgress> settled(long version) {
        return later(() -> after(manager.settled(version), manager.runs()::written));
    }

    /** Answers with true when the removal has ended, or with false after a few seconds. */
    CompletionStage<Boolean> gone(String name) {
        return later(() -> after(manager.gone(name), () -> manager.runs().ended(name)));
    }

    /** Holds an answer back until the runs of rollouts show the same. */
    private <R> CompletionStage<R> after(CompletionStage<R> answer, Supplier<CompletableFuture<?>> runs) {
        return answer.thenCompose(value -> runs.get().thenApply(_ -> value));
    }

    /**
     * Answers when there is a newer table, or after a few seconds with the current one.
     *
     * @param known the version of the table that the caller has
     */
    CompletionStage<Table> watch(long known) {
        return later(() -> manager.watch(known));
    }

    /** The model of each kept version of a deployment that has one, by the number that users see. */
    Map<Long, String> modelVersions(String name) throws Exception {
        return inLoop(() -> manager.modelVersions(name));
    }

    ServeStatus status() throws Exception {
        return inLoop(manager::status);
    }

    /** Stores the address of a listener, so that it gets the same port after a restart. */
    void listens(Listener listener) throws Exception {
        inLoop(() -> {
            manager.listens(listener);
            return true;
        });
    }

    /** Returns all listeners that were opened since this controller was first started, including those that have ended. */
    List<Listener> listeners() throws Exception {
        return inLoop(manager::listeners);
    }

    @Override
    public List<ServeMonitor.Address> addresses() throws Exception {
        return listeners().stream()
                .map(listener -> new ServeMonitor.Address(listener.actor(), listener.uri()))
                .toList();
    }

    @Override
    public Optional<DeploymentDetails> details(String deployment) throws Exception {
        return inLoop(() -> manager.details(deployment));
    }

    @Override
    public Map<Long, VersionLabel> labels(String deployment) throws Exception {
        return inLoop(() -> manager.labels(deployment));
    }

    @Override
    public Map<String, TokenFigures> tokenFigures() throws Exception {
        return inLoop(manager::tokenFigures);
    }

    /** Counts HTTP requests that a listener has answered with 503 or 504. */
    void refused(String deployment, long requests) {
        loop.execute(() -> manager.refused(deployment, requests));
    }

    /** Checks a replica at once, because a router lost a call to it. */
    void suspect(String replica) throws Exception {
        inLoop(() -> {
            manager.suspect(replica);
            return true;
        });
    }

    /** Does nothing. The controller calls this method on itself when its state has changed outside a call, because the runtime takes a snapshot after each call. */
    void changed() {
        // only the call itself matters
    }

    /** Ends this actor if nothing is deployed, and returns whether it ends. A deploy that arrives earlier keeps the actor running; one that arrives later finds no controller. */
    boolean endIfEmpty() throws Exception {
        boolean empty = inLoop(manager::isEmpty);
        if (empty) RunningActor.exit();
        return empty;
    }

    /** Stops the loop. The runtime calls this when the actor ends or moves to another process: a loop that kept running would kill the replicas that the restarted controller starts. */
    @Override
    public void close() {
        loop.shutdown();
        manager.runs().close();
    }

    @Override
    public ControllerSnapshot snapshot() {
        try {
            return inLoop(manager::snapshot);
        } catch (Exception e) {
            throw new IllegalStateException("The controller could not take a snapshot of its state", e);
        }
    }

    @Override
    public void restore(ControllerSnapshot state) {
        try {
            inLoop(() -> {
                manager.restore(state);
                return true;
            });
        } catch (Exception e) {
            throw new IllegalStateException("The controller could not restore its state from the snapshot", e);
        }
    }
}
