package io.mobula.workflow.container;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.resource.Resources;
import java.math.BigDecimal;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes a step's pod and its Secret for Kubernetes. Three containers share one volume: {@value #INPUTS} holds the
 * program back until its files are there, {@value #STEP} runs it, and {@value #FILES} keeps the results until they are fetched.
 *
 * @param name of both objects
 */
record PodManifest(String name, PodRequest request, PodTemplate template, Resources resources) {
    static final String INPUTS = "inputs";
    static final String STEP = "step";
    static final String FILES = "files";

    private static final String VOLUME = "mobula-files";
    private static final String SHARED_MEMORY = "mobula-shared-memory";

    /** The time between the request to end and the kill, as for every command. */
    private static final int GRACE_SECONDS = 2;

    ObjectNode secret() {
        ObjectNode secret = object("v1", "Secret", name).put("immutable", true);
        ObjectNode values = secret.putObject("stringData");
        request.variables().forEach(values::put);
        return secret;
    }

    ObjectNode pod() {
        ObjectNode pod = object("v1", "Pod", name);
        for (String texts : List.of("/metadata/labels", "/metadata/annotations"))
            if (template.pod().at(texts) instanceof ObjectNode given)
                pod.withObject(texts).setAll(given);
        ObjectNode spec = template.pod().deepCopy().withObject("/spec");
        spec.put("restartPolicy", "Never").put("terminationGracePeriodSeconds", GRACE_SECONDS);
        if (!spec.has("serviceAccountName")) spec.put("automountServiceAccountToken", false);
        if (!spec.has("enableServiceLinks")) spec.put("enableServiceLinks", false);
        entry(spec, "volumes", VOLUME).putObject("emptyDir");
        ObjectNode step = entry(spec, "containers", STEP);
        setProgram(step);
        setVariables(step);
        setResources(step);
        request.image().sharedMemory().ifPresent(size -> {
            entry(spec, "volumes", SHARED_MEMORY)
                    .putObject("emptyDir")
                    .put("medium", "Memory")
                    .put("sizeLimit", Long.toString(size.count()));
            mount(step, SHARED_MEMORY, "/dev/shm");
        });
        addHelpers(spec, step);
        return pod.set("spec", spec);
    }

    private void setProgram(ObjectNode step) {
        ImageOptions image = request.image();
        step.remove(List.of("command", "workingDir"));
        step.put("image", image.name()).put("imagePullPolicy", pullPolicy());
        if (!image.usesEntrypoint()) setWords(step, "command", PodFiles.launcher(request.root()));
        setWords(step, "args", image.arguments(request.words()));
        image.workingFolder(request.folder()).ifPresent(path -> step.put("workingDir", path));
        mount(step, VOLUME, request.root().toString());
        if (template.user().isPresent()) mount(step, VOLUME, NamedUser.PASSWD).put("subPath", "passwd");
    }

    private String pullPolicy() {
        return switch (Image.pullOf(request.image().name(), request.image().pull())) {
            case ALWAYS -> "Always";
            case MISSING -> "IfNotPresent";
            case NEVER -> "Never";
        };
    }

    private void setVariables(ObjectNode step) {
        if (template.user().isPresent() && named(step.path("env"), "HOME").isMissingNode())
            entry(step, "env", "HOME").put("value", NamedUser.HOME);
        for (String variable : request.variables().keySet())
            entry(step, "env", variable)
                    .retain("name")
                    .withObject("/valueFrom/secretKeyRef")
                    .put("name", name)
                    .put("key", variable);
    }

    private void setResources(ObjectNode step) {
        double gpus = resources.amount(Resources.GPU);
        if (gpus != Math.rint(gpus))
            throw new IllegalArgumentException("A pod cannot have " + gpus + " GPUs. Give the step whole ones");
        setAmount(step, "cpu", resources.amount(Resources.CPU));
        setAmount(step, "memory", resources.amount(Resources.MEMORY));
        setAmount(step, "nvidia.com/gpu", gpus);
    }

    private static void setAmount(ObjectNode container, String resource, double amount) {
        if (amount == 0) return;
        String quantity = BigDecimal.valueOf(amount).stripTrailingZeros().toPlainString();
        container.withObject("/resources/requests").put(resource, quantity);
        container.withObject("/resources/limits").put(resource, quantity);
    }

    /** With the image and the user of the program, the helpers need no further download, and may read all its files. */
    private static void addHelpers(ObjectNode spec, ObjectNode step) {
        ObjectNode files = entry(spec, "containers", FILES);
        for (String field : List.of("image", "imagePullPolicy", "securityContext"))
            if (step.has(field) && !files.has(field)) files.set(field, step.get(field));
        if (files.path("resources").isEmpty()) { // a namespace with a quota refuses containers without them
            files.withObject("/resources/requests").put("cpu", "10m").put("memory", "16Mi");
            files.withObject("/resources/limits").put("cpu", "500m").put("memory", "256Mi");
        }
        files.put("workingDir", PodFiles.FOLDER).put("terminationMessagePolicy", "FallbackToLogsOnError");
        mount(files, VOLUME, PodFiles.FOLDER);
        ObjectNode inputs = files.deepCopy().put("name", INPUTS);
        setWords(inputs, "command", PodFiles.AWAIT_INPUTS);
        setWords(files, "command", PodFiles.KEEP_RESULTS);
        spec.withArrayProperty("initContainers").insert(0, inputs);
        // The first container has just pulled its image, and each further pull would count towards the registry's
        // limit.
        for (ObjectNode later : List.of(step, files))
            if (alwaysPulls(inputs) && alwaysPulls(later) && later.path("image").equals(inputs.path("image")))
                later.put("imagePullPolicy", "IfNotPresent");
    }

    private static boolean alwaysPulls(JsonNode container) {
        return container.path("imagePullPolicy").asString("").equals("Always");
    }

    /** Kubernetes would replace {@code $(NAME)} by a variable, and {@code $$} by one sign. */
    private static void setWords(ObjectNode container, String field, List<String> words) {
        ArrayNode list = container.putArray(field);
        words.forEach(word -> list.add(word.replace("$", "$$")));
    }

    @CanIgnoreReturnValue
    private static ObjectNode mount(ObjectNode container, String volume, String path) {
        return container
                .withArrayProperty("volumeMounts")
                .addObject()
                .put("name", volume)
                .put("mountPath", path);
    }

    /** Finds the entry of this name in a list, or adds it. */
    private static ObjectNode entry(ObjectNode owner, String list, String entryName) {
        return named(owner.path(list), entryName) instanceof ObjectNode found
                ? found
                : owner.withArrayProperty(list).addObject().put("name", entryName);
    }

    /** The entry of this name, or a missing node. */
    static JsonNode named(JsonNode list, String entryName) {
        return list.valueStream()
                .filter(entry -> entry.path("name").asString("").equals(entryName))
                .findFirst()
                .orElseGet(JsonMapper.shared()::missingNode);
    }

    static ObjectNode object(String apiVersion, String kind, String objectName) {
        ObjectNode object = JsonMapper.shared()
                .createObjectNode()
                .put("apiVersion", apiVersion)
                .put("kind", kind);
        object.putObject("metadata").put("name", objectName).putObject("labels").put("mobula/step", objectName);
        return object;
    }
}
