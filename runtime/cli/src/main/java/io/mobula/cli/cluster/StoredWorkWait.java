package io.mobula.cli.cluster;

import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Waits up to a limit for the {@link StoredWork} of a cluster whose nodes have joined, and then reports the cluster. */
public record StoredWorkWait(Optional<StoredWork> work, Duration limit) {
    public static final StoredWorkWait NONE = new StoredWorkWait(Optional.empty(), Duration.ZERO);

    private static final Duration NOTICE_EVERY = Duration.ofSeconds(5);

    void awaitAndReport(ClusterFolder folder, SupervisorState state, Console console) {
        ClusterReport.print(folder, state, await(folder, state.address(), console), console);
    }

    /** Like {@link #awaitAndReport}, but fails if a part does not answer. The nodes keep running. */
    void requireAnswers(ClusterFolder folder, SupervisorState state, Console console) {
        Optional<String> missing = await(folder, state.address(), console);
        ClusterReport.print(folder, state, missing, console);
        requireNothing(missing);
    }

    /** Fails if {@link #await} has returned a part that does not answer. */
    public static void requireNothing(Optional<String> missing) {
        if (missing.isPresent())
            throw CommandFailed.startIncomplete(
                    "The nodes run, but the cluster still waits for %s. Raise --wait, or use --wait 0s if you need only the nodes."
                            .formatted(missing.get()));
    }

    /** Returns the part that does not answer within the limit. */
    public Optional<String> await(ClusterFolder folder, String address, Console console) {
        if (work.isEmpty()) return Optional.empty();
        Target target = folder.target(address);
        var missing = new AtomicReference<>("the stored runs and deployments");
        var answers = new FutureTask<>(() -> {
            work.get().awaitAnswers(target, folder.dir(), missing::set);
            return true;
        });
        Thread.ofPlatform().daemon().name("stored-work").start(answers);
        try (var progress = new StartProgress(console)) {
            for (Duration left = limit; ; ) {
                Duration next = left.compareTo(NOTICE_EVERY) < 0 ? left : NOTICE_EVERY;
                if (endsWithin(answers, next)) return Optional.empty();
                left = left.minus(next);
                if (left.isZero()) return Optional.of(missing.get());
                progress.show(StartProgress.WAITING
                        + "%s, for %d of at most %d s"
                                .formatted(missing.get(), limit.minus(left).toSeconds(), limit.toSeconds()));
            }
        } catch (ExecutionException failed) {
            return Optional.of(missing.get() + " (" + failed.getCause() + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(missing.get());
        } finally {
            answers.cancel(true);
        }
    }

    private static boolean endsWithin(FutureTask<Boolean> answers, Duration time)
            throws ExecutionException, InterruptedException {
        try {
            return answers.get(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException notYet) {
            return false;
        }
    }
}
