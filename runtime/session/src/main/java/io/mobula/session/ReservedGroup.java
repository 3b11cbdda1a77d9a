package io.mobula.session;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The runtime's {@link PlacementGroup}. It holds the requested bundles and looks up their nodes on request. */
public final class ReservedGroup implements PlacementGroup, SessionBound {
    private final GroupSpec spec;
    private final JobRuntime runtime;
    private final List<Bundle> bundles = new ArrayList<>();

    public ReservedGroup(GroupSpec spec, JobRuntime runtime) {
        this.spec = spec;
        this.runtime = runtime;
        runtime.process().directory().follow(spec.job());
        for (int i = 0; i < spec.bundles().size(); i++) bundles.add(new Part(this, i));
    }

    @Override
    public JobRuntime runtime() {
        return runtime;
    }

    @Override
    public String title() {
        return "The placement group " + spec.id();
    }

    @Override
    public String instead() {
        return "Reserve a group in the session that uses it";
    }

    public GroupSpec spec() {
        return spec;
    }

    @Override
    public String id() {
        return spec.id().toString();
    }

    @Override
    public List<Bundle> bundles() {
        return List.copyOf(bundles);
    }

    @Override
    public void close() {
        runtime.process().tell(new DirectoryRequest.RemoveGroup(spec.id(), "it was closed"));
    }

    private String node(int index) {
        GroupRecord record = runtime.process().groups().latest(spec.id());
        List<ProcessId> nodes = switch (record == null ? null : record.state()) {
            case GroupRecord.Placed(List<ProcessId> at) -> at;
            case GroupRecord.Ready(List<ProcessId> at) -> at;
            case GroupRecord.Waiting waiting -> throw gone("is being placed again: " + waiting.why());
            case GroupRecord.Removed removed -> throw gone("is gone: " + removed.why());
            case null -> throw gone("no longer exists");
        };
        return runtime.view().nameOf(nodes.get(index));
    }

    private PlacementException gone(String how) {
        return new PlacementException(
                ErrorCode.GROUP_REMOVED,
                "The node of a bundle of " + spec.id() + " is not known: the group " + how
                        + ". Keep the group open for as long as it is used",
                null);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReservedGroup group && group.spec.id().equals(spec.id());
    }

    @Override
    public int hashCode() {
        return spec.id().hashCode();
    }

    @Override
    public String toString() {
        return "PlacementGroup(" + spec.id() + ", " + spec.strategy() + " of " + spec.bundles() + ")";
    }

    /** One bundle of the group. */
    record Part(ReservedGroup group, int index) implements Bundle {
        BundleId id() {
            return new BundleId(group.spec.id(), index);
        }

        Demand demand() {
            return group.spec.bundles().get(index);
        }

        @Override
        public Resources resources() {
            return Demands.resources(demand());
        }

        @Override
        public String node() {
            return group.node(index);
        }
    }
}
