package io.mobula.workflow.container;

import io.mobula.api.spi.ProjectName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parts of a pod that an administrator has chosen. A step can only name a template, so it gets no rights but those that
 * a template gives to its project.
 *
 * @param pod has {@code metadata} and {@code spec}, or nothing
 */
record PodTemplate(ObjectNode pod) {
    private static final String DEFAULT = "steps";
    private static final String PROJECTS = "mobula/projects";

    static PodTemplate read(Kubectl kubectl, Optional<String> name, ProjectName project)
            throws IOException, InterruptedException {
        Optional<JsonNode> found = kubectl.find("podtemplate/" + name.orElse(DEFAULT));
        if (found.isPresent()) return of(found.get(), project);
        if (name.isEmpty()) return new PodTemplate(JsonMapper.shared().createObjectNode());
        throw new IOException("There is no pod template " + name.get()
                + " in the namespace for steps. `kubectl get podtemplates` lists them");
    }

    /** Throws unless the project may use this object of Kubernetes. */
    static PodTemplate of(JsonNode object, ProjectName project) throws IOException {
        String title = "The pod template " + object.at("/metadata/name").asString("");
        List<String> projects = List.of(
                object.at("/metadata/annotations").path(PROJECTS).asString("").split("[,\\s]+", -1));
        if (!projects.contains(project.text()) && !projects.contains("*"))
            throw new IOException(title + " is not for the project " + project.text()
                    + ". Choose another one with \"pod\", or have the project added to its annotation " + PROJECTS);
        if (PodManifest.named(object.at("/template/spec/containers"), PodManifest.STEP)
                .isMissingNode())
            throw new IOException(title + " has no container " + PodManifest.STEP
                    + ". Give that name to the container that runs the program");
        return new PodTemplate((ObjectNode) object.path("template"));
    }

    Optional<String> namespace() {
        return pod.at("/metadata/namespace").stringValueOpt();
    }

    /** The user that the template runs the program as, if the image may not know it. */
    Optional<NamedUser> user() {
        return NamedUser.of(securityNumber("runAsUser"), securityNumber("runAsGroup"));
    }

    private long securityNumber(String field) {
        String path = "/securityContext/" + field;
        return step().at(path).asLong(pod.at("/spec" + path).asLong(0));
    }

    /** Whether the program has a volume at this path, or above it. */
    boolean mounts(Path path) {
        return step().path("volumeMounts")
                .valueStream()
                .anyMatch(mount -> path.startsWith(mount.path("mountPath").asString("")));
    }

    private JsonNode step() {
        return PodManifest.named(pod.at("/spec/containers"), PodManifest.STEP);
    }
}
