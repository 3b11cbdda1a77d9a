package io.mobula.core.place;

import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The nodes of placement-group bundles, as far as this process knows them. */
final class BundleLocations {
    /** Maximum number of removed groups to remember, for tasks that are submitted late. */
    private static final int REMEMBERED_REMOVED = 10_000;

    private final Map<GroupId, GroupRecord> groups = new HashMap<>();
    private final LinkedHashMap<GroupId, String> removed = new LinkedHashMap<>();
    /** Groups whose record proved wrong at a node, with the version of that record. Their locations are not used until a newer record arrives. */
    private final Map<GroupId, Long> doubted = new HashMap<>();

    /**
     * Updates the locations of a group's bundles from the directory's record. Returns false if it was known already.
     */
    boolean learn(GroupRecord newer) {
        GroupRecord known = groups.get(newer.id());
        if (removed.containsKey(newer.id()) || (known != null && known.version() >= newer.version())) return false;
        doubted.remove(newer.id());
        if (newer.state() instanceof GroupRecord.Removed end) {
            groups.remove(newer.id());
            removed.put(newer.id(), end.why());
            if (removed.size() > REMEMBERED_REMOVED) removed.pollFirstEntry();
        } else {
            groups.put(newer.id(), newer);
        }
        return true;
    }

    void doubt(GroupId group) {
        GroupRecord known = groups.get(group);
        if (known != null) doubted.put(group, known.version());
    }

    /** The process that has reserved the bundle, or null if there is none. */
    @Nullable
    ProcessId at(BundleId bundle) {
        GroupRecord group = groups.get(bundle.group());
        if (group == null || doubted.containsKey(bundle.group())) return null;
        return group.state() instanceof GroupRecord.Ready(List<ProcessId> nodes) ? nodes.get(bundle.index()) : null;
    }

    /** The reason why the group was removed; empty if it exists or is unknown. */
    Optional<String> removed(GroupId group) {
        return Optional.ofNullable(removed.get(group));
    }
}
