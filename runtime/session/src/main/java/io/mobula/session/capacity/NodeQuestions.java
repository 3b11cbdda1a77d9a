package io.mobula.session.capacity;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.ProcessId;
import io.mobula.core.waiting.JobNote;
import io.mobula.core.waiting.ResourceUsers;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Questions and reports of a program to its cluster about waiting tasks and actors. The methods may block for seconds, and throw nothing. */
public interface NodeQuestions {
    /** The tasks and actors that use the resources of these nodes. Nodes that do not answer are left out. */
    ResourceUsers occupants(Collection<ProcessId> nodes);

    /** Running jobs, and ended jobs whose detached actors are still alive. */
    Jobs jobs();

    /** The jobs of the cluster with their living actors and groups, also those that this process does not follow. */
    record Jobs(Map<ProcessId, JobNote> notes, List<ActorRecord> actors, List<GroupRecord> groups) {
        public static Jobs named(Map<ProcessId, JobNote> notes) {
            return new Jobs(notes, List.of(), List.of());
        }
    }

    /** Reports which tasks and actors of this program wait for capacity, for {@code mobula status}. */
    void tellWaits(List<String> texts);
}
