package io.mobula.session;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.message.Demand;
import io.mobula.process.GroupRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reserves a placement group and waits until it is ready, is refused, or the time is up. */
final class GroupReservation {
    private static final String ADD_NODES = ". Ask for less, or add nodes";

    static final long GROUP_CODE = 0x67726f7570L;

    private final JobRuntime runtime;
    private final GroupSpec spec;
    private final String what;

    GroupReservation(MobulaSession session, GroupSpec spec) {
        session.checkOpen();
        this.runtime = session.runtime();
        this.spec = spec;
        this.what = "Placement group " + (spec.name().isEmpty() ? spec.id().toString() : spec.name());
    }

    /** @param hopeless whether to stop waiting for a group in this state, as if the time were up */
    PlacementGroup wait(Duration atMost, Predicate<GroupRecord> hopeless) {
        long deadline = System.nanoTime() + CellRef.nanos(atMost);
        GroupRegistry registry = runtime.process().groups();
        CompletableFuture<GroupRecord> settled = registry.settled(spec.id(), hopeless);
        boolean ready = false;
        try {
            create(deadline);
            GroupRecord record = BlockingWaits.forFuture(settled, what, deadline);
            if (record == null || hopeless.test(record)) throw timedOut(atMost);
            if (record.state() instanceof GroupRecord.Removed(String why, boolean isOverQuota))
                throw infeasible(why, isOverQuota ? "" : ADD_NODES);
            ready = true;
            return new ReservedGroup(spec, runtime);
        } finally {
            registry.forget(spec.id());
            if (!ready)
                runtime.process()
                        .tell(new DirectoryRequest.RemoveGroup(spec.id(), "its creator stopped waiting for it"));
        }
    }

    private void create(long deadline) {
        CompletableFuture<DirectoryReply> answer =
                runtime.process().directory().ask(new DirectoryRequest.CreateGroup(spec));
        switch (BlockingWaits.forFuture(answer, what, deadline)) {
            case DirectoryReply.FoundGroup(GroupRecord record) ->
                runtime.process().directory().learn(record);
            case DirectoryReply.Refused(String why) -> throw infeasible(why, ADD_NODES);
            case null, default -> {} // the time is up; the caller checks that
        }
    }

    /** @param remedy empty if the reason has its own */
    private PlacementException infeasible(String why, String remedy) {
        return new PlacementException(
                ErrorCode.PLACEMENT_INFEASIBLE, what + " cannot be reserved: " + why + ". " + asked() + remedy, null);
    }

    private PlacementException timedOut(Duration atMost) {
        GroupRecord record = runtime.process().groups().latest(spec.id());
        String why = record != null && record.state() instanceof GroupRecord.Waiting waiting
                ? waiting.why()
                : "some nodes were still freeing the resources";
        return new PlacementException(
                ErrorCode.PLACEMENT_TIMED_OUT,
                "%s was not reserved within %,d ms: %s. %s. Wait longer, ask for less, or end the work that uses the resources"
                        .formatted(what, atMost.toMillis(), why, asked()),
                null);
    }

    private String asked() {
        return "It asks for " + spec.bundles().size() + " bundles (" + spec.strategy() + "): "
                + spec.bundles().stream().distinct().map(Demand::toString).collect(Collectors.joining("; ")) + ", of "
                + Demands.of(new ViewedCluster(runtime.view(), runtime.traffic()).capacity());
    }
}
