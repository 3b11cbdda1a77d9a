package io.mobula.session;

import io.mobula.api.Isolation;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.directory.OwnProcess;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.process.DirectoryAccess;
import io.mobula.system.LazyLogger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Requests a separate process for one task or actor. The process is a placement group with one bundle, and ends with
 * the task or actor.
 */
final class OwnProcessRequest {
    private static final Logger LOG = LazyLogger.of(OwnProcessRequest.class);

    /** Whether the program was already warned that an embedded node has no other process. */
    private static final AtomicBoolean TOLD = new AtomicBoolean();

    private final MobulaSession session;
    private final String what;

    /** @param what the name of the task or actor, for messages */
    OwnProcessRequest(MobulaSession session, String what) {
        this.session = session;
        this.what = what;
    }

    /** Launches a task in a process of its own. The process ends with the task, or at once if the launch fails. */
    static <R extends @Nullable Object> CellRef<R> around(
            MobulaSession session, TaskSettings settings, Function<TaskSettings, CellRef<R>> launch) {
        String name = settings.remote().name().orElseThrow();
        RemoteSettings inside = new OwnProcessRequest(session, name).ask(settings.remote());
        try {
            CellRef<R> ref = launch.apply(settings.with(inside));
            ref.cell.onEnd(_ -> end(inside));
            return ref;
        } catch (RuntimeException | Error refused) {
            end(inside);
            throw refused;
        }
    }

    /** @param inside settings returned by {@link #ask} */
    static void end(RemoteSettings inside) {
        inside.bundle().ifPresent(own -> own.group().close());
    }

    /** Requests the process and returns the settings that place the task or actor in it. */
    RemoteSettings ask(RemoteSettings settings) {
        settings.isolation().orElseThrow().environment().forEach(ProcessVariables::checkPlain);
        return ask(settings, false);
    }

    /** Like {@link #ask}, for a detached actor. The process starts once that actor is registered. */
    RemoteSettings askDetached(RemoteSettings settings) {
        ProcessVariables.check(settings.isolation().orElseThrow().environment());
        return ask(settings, true);
    }

    private RemoteSettings ask(RemoteSettings settings, boolean detached) {
        Isolation how = settings.isolation().orElseThrow();
        if (settings.bundle().isPresent())
            throw new IllegalArgumentException(
                    what + " asks for " + settings.bundle().get().id()
                            + " and for a process of its own: use only one of in(…) and isolated(…)");
        if (session.runtime().isEmbedded()) return besideOthers(settings, how);
        session.checkOpen();
        GroupSpec spec = spec(settings.demand(), how, detached);
        boolean made = false;
        try {
            make(spec);
            made = true;
        } finally {
            if (!made)
                session.runtime()
                        .process()
                        .tell(new DirectoryRequest.RemoveGroup(spec.id(), "its creator stopped waiting for it"));
        }
        return settings.inside(new ReservedGroup.Part(new ReservedGroup(spec, session.runtime()), 0));
    }

    private void make(GroupSpec spec) {
        DirectoryAccess directory = session.runtime().process().directory();
        var answer = directory.ask(new DirectoryRequest.CreateGroup(spec));
        switch (BlockingWaits.forFuture(answer, "A process for " + what, Long.MAX_VALUE)) {
            case DirectoryReply.FoundGroup(var record) -> directory.learn(record);
            case DirectoryReply.Refused(String why) ->
                throw new PlacementException(
                        ErrorCode.PLACEMENT_INFEASIBLE, "There is no process for " + what + ": " + why, null);
            case null, default -> throw new IllegalStateException("the directory sent an answer of the wrong kind");
        }
    }

    private RemoteSettings besideOthers(RemoteSettings settings, Isolation how) {
        if (!how.environment().isEmpty() || how.folder().isPresent())
            throw new PlacementException(
                    ErrorCode.PLACEMENT_INFEASIBLE,
                    what
                            + " asks for an environment or a folder of its own, but an embedded node has only this program's process. Connect to a cluster (`mobula cluster up`)",
                    null);
        if (!TOLD.getAndSet(true)) {
            LOG.warn("{} runs within this program, not in a process of its own: an embedded node has no other", what);
            ThisProgram.resetAtEnd(() -> TOLD.set(false));
        }
        return settings.isolated(Optional.empty());
    }

    private GroupSpec spec(Demand demand, Isolation how, boolean detached) {
        TaskId id = session.nextLife(GroupReservation.GROUP_CODE);
        var own = new OwnProcess(
                how.heap().map(heap -> heap.count()).orElse(0L),
                new TreeMap<>(how.environment()),
                how.folder().map(Path::toString).orElse(""),
                detached);
        return new GroupSpec(
                new GroupId(id.high(), id.low()),
                session.job(),
                session.runtime().self(),
                what,
                GroupSpec.Strategy.PACK,
                List.of(demand),
                Optional.of(own));
    }
}
