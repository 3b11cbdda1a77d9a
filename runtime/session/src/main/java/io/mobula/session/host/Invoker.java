package io.mobula.session.host;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.Sigterm;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyInvoker;
import io.mobula.executor.BodyRun;
import io.mobula.folders.JobFiles;
import io.mobula.process.HeapLimit;
import io.mobula.session.JobRuntime;
import io.mobula.session.Payloads;
import io.mobula.session.RunningTask;
import io.mobula.session.error.OutOfMemory;
import io.mobula.session.error.Thrown;
import io.mobula.session.value.ExceptionCodec;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the tasks and actor calls of this process, each with its own session. */
public record Invoker(String node, JobRuntimes runtimes) implements BodyInvoker {
    @Override
    public @Nullable Outcome invoke(HostedTask task, BodyRun run) {
        if (task.actor != null && task.actor.shell instanceof ActorInstance life) return life.call(task, run);
        JobRuntime runtime;
        try {
            runtime = runtimes.of(task.push.job());
        } catch (RuntimeException | LinkageError noCode) {
            return new Outcome.Failed(ExceptionCodec.withoutCode(task, node, noCode));
        }
        Payloads payloads = runtime.payloads();
        var running = RunningTask.ofTask(task, runtime, node, run);
        try {
            return running.in(
                    () -> payloads.answer(task, ReturnValues.ofTask(runBody(task, running), payloads.name(task))));
        } catch (Throwable thrown) {
            Optional<RefKey> lost = running.endedFor(PrintableError.of(thrown));
            return lost.isPresent()
                    ? new Outcome.Failed(new Failure.OwnerDied(lost.get()))
                    : failed(runtime, task, node, thrown);
        }
    }

    private static @Nullable Object runBody(HostedTask task, RunningTask running) throws Throwable {
        JobFiles files = running.runtime().files();
        files.bodyBegins();
        try {
            return running.<@Nullable Object>withAllFiles(
                    () -> running.runtime().payloads().run(task, running));
        } finally {
            files.bodyEnded();
            running.awaitSends();
        }
    }

    public static Outcome failed(JobRuntime runtime, HostedTask task, String node, Throwable thrown) {
        try {
            Optional<String> lost =
                    (task.actor == null ? Sigterm.loss() : Optional.<String>empty()).or(() -> LostProcess.in(thrown));
            if (lost.isPresent()) {
                if (task.actor != null)
                    runtime.process().core().host().accept(new HostEvent.ActorLost(task.actor, lost.get()));
                return new Outcome.Failed(new Failure.MayHaveRun(runtime.self(), lost.get()));
            }
            returnFiles(runtime, thrown);
            return encodeFailure(runtime, task, node, thrown);
        } catch (RuntimeException | StackOverflowError ofItsOwnCode) {
            return encodeFailure(runtime, task, node, PrintableError.of(thrown));
        }
    }

    /** The files of a failed task often tell why. Its own exception stays the outcome. */
    private static void returnFiles(JobRuntime runtime, Throwable thrown) {
        try {
            runtime.files().publishResult();
        } catch (MobulaException notReturned) {
            thrown.addSuppressed(notReturned);
        }
    }

    private static Outcome encodeFailure(JobRuntime runtime, HostedTask task, String node, Throwable thrown) {
        Payloads payloads = runtime.payloads();
        HeapLimit heap = runtime.process().heap();
        Throwable told = SecretMask.ofProcess().apply(OutOfMemory.described(thrown, heap));
        Outcome outcome =
                new Outcome.Failed(payloads.thrown(new Thrown(payloads.name(task), node, task.push.attempt(), told)));
        if (OutOfMemory.mayHaveHarmed(thrown))
            heap.reportOutOfMemory(payloads.name(task) + " ran out of memory: " + told.getMessage());
        return outcome;
    }
}
