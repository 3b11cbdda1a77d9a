package io.mobula.workflow.container;

import io.mobula.api.spi.PrintableText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The meaning of a pod's status for its step. Each {@code why} continues a sentence that begins with the pod. */
sealed interface PodState {
    /** The reasons of a container whose image could not be pulled. */
    Pattern CANNOT_PULL = Pattern.compile("ErrImage\\w+|ImagePullBackOff|InvalidImageName|RegistryUnavailable");

    record Waiting(String why) implements PodState {}

    record WantsInputs() implements PodState {}

    record Running() implements PodState {}

    /** @param detail the words of Kubernetes, for example about a program that could not start */
    record Ended(int exitCode, boolean isOutOfMemory, Optional<String> detail) implements PodState {}

    /** The pod was taken away, which is no fault of the step. */
    record Lost(String why) implements PodState {}

    record Failed(String why) implements PodState {}

    /** @param pod a missing node if the pod is gone */
    static PodState of(JsonNode pod) {
        JsonNode status = pod.path("status");
        Optional<JsonNode> disruption = condition(status, "DisruptionTarget", "True");
        if (disruption.isPresent()) return new Lost("was evicted (" + reason(disruption.get()) + ")");
        if (pod.isMissingNode() || pod.path("metadata").has("deletionTimestamp")) return new Lost("was deleted");
        boolean hasFailed = status.path("phase").asString("").equals("Failed");
        if (hasFailed && status.has("reason")) return new Failed("was ended by Kubernetes (" + reason(status) + ")");
        return containers(status)
                .filter(container -> !isThrottled(container.at("/state/waiting")))
                .flatMap(container -> problem(container, hasFailed).stream())
                .findFirst()
                .<PodState>map(Failed::new)
                .orElseGet(() -> progress(status));
    }

    private static Stream<JsonNode> containers(JsonNode status) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status.path(list).valueStream());
    }

    /** The kubelet repeats a throttled pull by itself. */
    private static boolean isThrottled(JsonNode wait) {
        return CANNOT_PULL.matcher(wait.path("reason").asString("")).matches()
                && BusyAnswers.isThrottledPull(wait.path("message").asString(""));
    }

    private static Optional<String> problem(JsonNode container, boolean hasPodFailed) {
        String name = container.path("name").asString("");
        JsonNode wait = container.at("/state/waiting");
        String waitsFor = wait.path("reason").asString("");
        if (CANNOT_PULL.matcher(waitsFor).matches())
            return Optional.of(
                    "cannot pull the image " + container.path("image").asString("") + " (" + reason(wait)
                            + "). Check the name and the tag; for a private image, give the pod template imagePullSecrets");
        if (waitsFor.endsWith("Error"))
            return Optional.of("cannot start its container " + name + " (" + reason(wait) + ")");
        JsonNode end = container.at("/state/terminated");
        if (end.isMissingNode()) return Optional.empty();
        boolean isError = end.path("exitCode").asInt(0) != 0;
        if (name.equals(PodManifest.INPUTS) && isError)
            return Optional.of("cannot take the step's files (" + reason(end) + "). If the image lacks sh or tar, give"
                    + " the pod template a container " + PodManifest.FILES + " with an image such as busybox");
        if (name.equals(PodManifest.FILES) || (hasPodFailed && isError))
            return Optional.of("has lost its container " + name + " (" + reason(end) + ")");
        return Optional.empty();
    }

    private static PodState progress(JsonNode status) {
        if (state(status.path("initContainerStatuses"), PodManifest.INPUTS).has("running")) return new WantsInputs();
        if (state(status.path("containerStatuses"), PodManifest.FILES).has("running")) {
            JsonNode step = state(status.path("containerStatuses"), PodManifest.STEP);
            if (step.has("running")) return new Running();
            if (step.path("terminated") instanceof ObjectNode end)
                return new Ended(
                        end.path("exitCode").asInt(),
                        end.path("reason").asString("").equals("OOMKilled"),
                        end.path("message").stringValueOpt().map(PrintableText::of));
        }
        return new Waiting(condition(status, "PodScheduled", "False")
                .map(unscheduled -> "waits for a machine (" + reason(unscheduled) + ")")
                .or(() -> containers(status)
                        .map(container -> container.at("/state/waiting"))
                        .filter(PodState::isThrottled)
                        .findFirst()
                        .map(wait -> "waits for an image (" + reason(wait) + ")"))
                .orElse("is starting"));
    }

    private static JsonNode state(JsonNode containers, String name) {
        return PodManifest.named(containers, name).path("state");
    }

    private static Optional<JsonNode> condition(JsonNode status, String type, String value) {
        return status.path("conditions")
                .valueStream()
                .filter(one -> one.path("type").asString("").equals(type))
                .filter(one -> one.path("status").asString("").equals(value))
                .findFirst();
    }

    private static String reason(JsonNode fact) {
        return PrintableText.of(Stream.of("reason", "message")
                .flatMap(field -> fact.path(field).stringValueOpt().stream())
                .map(String::strip)
                .collect(Collectors.joining(": ")));
    }
}
