package io.mobula.core.directory;

import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A placement group: bundles of resources that are reserved together.
 *
 * @param job the group ends with this job
 * @param owner the process that asked for the group, which also ends with it, unless it hosts a detached actor in a process of its own
 * @param process if present, each bundle gets a separate process; if empty, bundles are resources of the processes that run the job's tasks
 */
public record GroupSpec(
        GroupId id,
        ProcessId job,
        ProcessId owner,
        String name,
        Strategy strategy,
        List<Demand> bundles,
        Optional<OwnProcess> process) {
    public GroupSpec(GroupId id, ProcessId job, ProcessId owner, String name, Strategy strategy, List<Demand> bundles) {
        this(id, job, owner, name, strategy, bundles, Optional.empty());
    }

    public enum Strategy {
        PACK,
        SPREAD,
        STRICT_PACK,
        STRICT_SPREAD
    }

    public GroupSpec {
        bundles = List.copyOf(bundles);
        if (bundles.isEmpty()) throw new IllegalArgumentException("a placement group needs at least one bundle");
    }

    /** Whether this group is the process of a detached actor. */
    public boolean detached() {
        return process.filter(OwnProcess::detached).isPresent();
    }

    /** A copy whose processes also get these variables, unless the user has set them. */
    public GroupSpec withVariables(Map<String, String> defaults) {
        return new GroupSpec(id, job, owner, name, strategy, bundles, process.map(own -> {
            var variables = new TreeMap<>(defaults);
            variables.putAll(own.environment());
            return new OwnProcess(own.heapBytes(), variables, own.folder(), own.detached());
        }));
    }
}
