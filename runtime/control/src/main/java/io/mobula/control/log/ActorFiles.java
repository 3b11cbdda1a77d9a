package io.mobula.control.log;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.NamedValues;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.message.DurableValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The durable values that the living actors of each project keep.
 *
 * <p>Thread safety: any thread. Cost: a pass over the actors if the directory has changed since the last call.
 */
final class ActorFiles {
    private long version = -1;
    private Map<ActorId, List<DurableValue>> snapshots = Map.of();
    private Map<ProjectName, Set<SavedValue.File>> byProject = Map.of();

    synchronized Map<ProjectName, Set<SavedValue.File>> in(ControlState state) {
        if (state.published().directory().version() == version
                && state.directory().snapshotFiles().equals(snapshots)) return byProject;
        version = state.published().directory().version();
        snapshots = state.directory().snapshotFiles();
        byProject = new HashMap<>();
        for (ActorRecord actor : state.published().directory().actors().values()) {
            var values = new ArrayList<DurableValue>();
            if (!actor.isDead() && actor.spec().detached()) values.addAll(NamedValues.needs(actor, state));
            values.addAll(snapshots.getOrDefault(actor.id(), List.of()));
            if (values.isEmpty()) continue;
            state.job(actor.spec().job()).ifPresent(job -> {
                Set<SavedValue.File> files =
                        byProject.computeIfAbsent(job.jobShare().project(), _ -> new HashSet<>());
                for (DurableValue value : values) files.add(new SavedValue.File(value.sha256(), value.sizeBytes()));
            });
        }
        return byProject;
    }
}
