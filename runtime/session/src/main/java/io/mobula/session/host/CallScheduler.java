package io.mobula.session.host;

import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyRun;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The object of an actor that decides itself when its calls run and when they are answered. */
public interface CallScheduler extends AutoCloseable {
    /**
     * One life of the actor.
     *
     * @param session the session of its factory
     * @param isDead whether a caller of an earlier life is known to have died
     * @param made completes when the host has been told that the factory has returned. Until then it ignores a wish to end
     */
    record Life(
            HostedActor hosted,
            String node,
            MobulaSession session,
            Predicate<ProcessId> isDead,
            CompletionStage<Void> made) {}

    /** Called once, after the factory. */
    void start(Life life);

    /**
     * Takes the next call of a concurrency group. Returns null if the answer follows later.
     *
     * @param runtime has the classes of the actor and of the caller
     */
    @Nullable
    Outcome call(HostedTask call, JobRuntime runtime, BodyRun run);

    /** Called when the call's record is removed, usually because its caller has the answer. Must not block. */
    void forgotten(HostedTask call);

    @Override
    void close();
}
