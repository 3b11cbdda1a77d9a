package io.mobula.session;

import io.mobula.api.resource.Resources;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.session.capacity.NodeQuestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Asks the nodes about the work of all jobs. A node that does not answer counts as one without tasks. */
public record ClusterUse(JobRuntime runtime) {

    public Resources free() {
        NodeQuestions questions = runtime.questions();
        ResourceUsers users = questions.occupants(
                runtime.view().nodes().stream().map(ClusterView.Node::process).toList());
        return Demands.resources(runtime.capacity().use(users, questions.jobs()).freeBeside(users.reserved()));
    }

    /** By namespace. */
    public Map<String, List<String>> actorNames() {
        var names = new TreeMap<String, List<String>>();
        for (ActorRecord actor : runtime.capacity()
                .use(ResourceUsers.NONE, runtime.questions().jobs())
                .actors()) {
            ProjectNamespace namespace = ProjectNamespace.parse(actor.spec().namespace());
            if (!actor.spec().name().isEmpty() && namespace.project().equals(runtime.project()))
                names.computeIfAbsent(namespace.name(), _ -> new ArrayList<>())
                        .add(actor.spec().name());
        }
        return names;
    }
}
