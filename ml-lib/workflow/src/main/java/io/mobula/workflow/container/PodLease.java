package io.mobula.workflow.container;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a step's pod for as long as an attempt looks after it. The pod and its Secret belong to a Job that starts no pods
 * itself. A thread moves the Job's deadline; when that ends, Kubernetes deletes all three.
 */
final class PodLease implements AutoCloseable {
    /** The time for which a pod outlives its attempt. */
    static final Duration TERM = Duration.ofMinutes(10);

    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final String DIGEST = "mobula/digest";
    private static final Logger LOG = LoggerFactory.getLogger(PodLease.class);

    private final Kubectl kubectl;
    private final String name;
    private final Thread renewer =
            Thread.ofPlatform().daemon().name("mobula-pod-lease").unstarted(this::renewUntilClosed);

    /** A deadline counts from the start of its Job, so the clocks of the node and of Kubernetes need not agree. */
    private Duration firstDeadline = TERM;

    private long takenNanos;

    PodLease(Kubectl kubectl, String name) {
        this.kubectl = kubectl;
        this.name = name;
    }

    /** Takes over the pod of an earlier attempt, and returns when that was created. Removes a pod that has other work. */
    Optional<Instant> adopt(String digest) throws IOException, InterruptedException {
        Optional<JsonNode> job = kubectl.find("job/" + name);
        Optional<JsonNode> pod = kubectl.find("pod/" + name);
        if (job.isPresent() && pod.isPresent() && isUsable(job.get(), pod.get(), digest)) {
            firstDeadline =
                    TERM.plusSeconds(job.get().at("/spec/activeDeadlineSeconds").asLong(0));
            takenNanos = System.nanoTime();
            renew();
            renewer.start();
            return Optional.of(
                    Instant.parse(pod.get().at("/metadata/creationTimestamp").asString()));
        }
        if (job.isPresent() || pod.isPresent()) {
            System.err.println("Waiting for the end of the pod " + name + " of an earlier attempt");
            delete();
            kubectl.transfer(
                    List.of("delete", "pod/" + name, "--ignore-not-found", "--timeout=" + TERM.toSeconds() + "s"),
                    UnaryOperator.identity());
        }
        return Optional.empty();
    }

    /** A Job without pods gets its first condition when it has expired. */
    private static boolean isUsable(JsonNode job, JsonNode pod, String digest) {
        return job.at("/metadata/annotations").path(DIGEST).asString("").equals(digest)
                && job.at("/status/conditions").isEmpty()
                && !(PodState.of(pod) instanceof PodState.Lost);
    }

    /** @param digest see {@link PodRequest#digest} */
    void create(PodManifest manifest, String digest, PodWait wait) throws IOException, InterruptedException {
        ObjectNode pod = manifest.pod();
        ObjectNode job = PodManifest.object("batch/v1", "Job", name);
        job.withObject("/metadata/annotations").put(DIGEST, digest);
        job.putObject("spec")
                .put("parallelism", 0)
                .put("activeDeadlineSeconds", TERM.toSeconds())
                .put("ttlSecondsAfterFinished", 0)
                .putObject("template")
                .set("spec", pod.get("spec")); // it never runs, but has to pass the cluster's policies
        String uid = wait.repeatWhileBusy(() -> kubectl.create(job));
        takenNanos = System.nanoTime();
        renewer.start();
        // The Job is only an owner. As the pod's controller, it would disown the pod or delete it.
        for (ObjectNode owned : List.of(manifest.secret(), pod)) {
            owned.withArray("/metadata/ownerReferences")
                    .addObject()
                    .put("apiVersion", "batch/v1")
                    .put("kind", "Job")
                    .put("name", name)
                    .put("uid", uid);
            wait.repeatWhileBusy(() -> kubectl.create(owned));
        }
    }

    /** Does not wait for the end of the pod. */
    void delete() throws IOException, InterruptedException {
        kubectl.ask(List.of("delete", "pod,secret,job", name, "--ignore-not-found", "--wait=false"));
    }

    private void renewUntilClosed() {
        while (true) {
            try {
                Thread.sleep(RENEWAL);
                renew();
            } catch (IOException unanswered) {
                LOG.warn("Could not extend the life of the pod {}: {}", name, unanswered.getMessage());
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    private void renew() throws IOException, InterruptedException {
        long seconds = firstDeadline.plusNanos(System.nanoTime() - takenNanos).toSeconds();
        kubectl.ask(List.of("patch", "job/" + name, "--patch={\"spec\":{\"activeDeadlineSeconds\":" + seconds + "}}"));
    }

    /** Ends the renewals, and leaves the pod as it is. */
    @Override
    public void close() {
        renewer.interrupt();
    }
}
