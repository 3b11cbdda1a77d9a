package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.PrintableText;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.ReplicaState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Prints what a slow deploy is waiting for. A quick one prints nothing.
 *
 * <p>Thread safety: all methods from any thread.
 */
final class DeployLog implements AutoCloseable {
    private static final Duration EVERY = Duration.ofSeconds(3);

    /** A line that has not changed is printed again after this many looks. */
    private static final int REPEAT_LOOKS = 10;

    private final String deployment;
    private final Consumer<String> out;
    private final long beganNanos = System.nanoTime();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Supplier<String> stage = () -> "starting";

    DeployLog(String deployment) {
        this(deployment, line -> System.err.println(line), EVERY);
    }

    DeployLog(String deployment, Consumer<String> out, Duration every) {
        this.deployment = deployment;
        this.out = out;
        Thread.ofVirtual().name("mobula-serve-progress").start(() -> follow(every));
    }

    /** @param description asked only when a line is due; it may call the cluster */
    void stage(Supplier<String> description) {
        stage = description;
    }

    private void follow(Duration every) {
        String printed = "";
        try {
            for (int looks = 1; !closed.await(every.toNanos(), TimeUnit.NANOSECONDS); looks++) {
                String now = describe();
                if (now.equals(printed) && looks < REPEAT_LOOKS) continue;
                print(now);
                printed = now;
                looks = 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String describe() {
        try {
            return stage.get();
        } catch (MobulaException unanswered) {
            return "waiting for the controller";
        }
    }

    private synchronized void print(String text) {
        if (closed.getCount() == 0) return;
        long seconds = Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds();
        out.accept(PrintableText.of("Deploying " + deployment + ", " + seconds + " s: " + text));
    }

    /** Counts the ready replicas of a version, and explains why the first of the others is not ready. */
    static String replicas(Mobula namespace, DeploymentState deployment) {
        DeploymentState.Plan plan = deployment.wanted();
        List<ReplicaState> own = deployment.replicas().stream()
                .filter(replica -> replica.version() == plan.version())
                .toList();
        int needed =
                deployment.split().map(split -> split.replicas(plan.replicas())).orElse(plan.replicas());
        return own.stream().filter(ReplicaState::takesRequests).count() + " of " + needed + " replicas are ready"
                + own.stream()
                        .filter(replica -> replica.phase() == ReplicaState.Phase.STARTING)
                        .findFirst()
                        .flatMap(replica -> namespace.find(Replica.class, Starter.actor(replica.id())))
                        .map(actor -> ". " + actor.explain().summary())
                        .orElse("");
    }

    @Override
    public synchronized void close() {
        closed.countDown();
    }
}
