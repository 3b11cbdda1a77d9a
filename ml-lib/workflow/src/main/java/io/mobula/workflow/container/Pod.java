package io.mobula.workflow.container;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.StepContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** One attempt of a command as a pod of Kubernetes (ADR 133). Confined to the thread of the step. */
public final class Pod {
    /**
     * Takes the output of the program.
     *
     * @param file gets the standard output
     * @param log gets the standard error, or all output of an entry point
     * @param show shows a piece of the file's new part
     */
    public record Output(Path file, OutputStream log, Display show) {}

    public interface Display {
        /** Returns whether there was anything to show. */
        boolean next() throws IOException;
    }

    /** @param hint an addition to the message about the exit code; may be empty */
    public record Exit(int code, String hint) {}

    private final Optional<ArtifactTracker> step = ArtifactTracker.find();
    private final Resources resources = new Resources(Container.amountsOfStep());
    private final PodRequest request;
    private final PodTemplate template;
    private final Kubectl kubectl;
    private final String name;
    private final PodWait wait;

    private Pod(PodRequest request, PodTemplate template, Kubectl kubectl, String name, PodWait wait) {
        this.request = request;
        this.template = template;
        this.kubectl = kubectl;
        this.name = name;
        this.wait = wait;
    }

    /** Whether this node runs images as pods. */
    public static boolean isEngineOfNode() {
        return Engines.isKubectl(Engines.setting());
    }

    /** Reads the pod's template, and refuses work that the pod could not do. */
    public static Pod prepare(PodRequest request) throws IOException, InterruptedException {
        if (Image.isFile(request.image().name()))
            throw new IOException(
                    "A pod cannot run the file " + request.image().name() + ". Name an image of a registry");
        EngineProgram program = Engines.program(Engines.setting());
        String name = nextName();
        var wait = new PodWait(name, System.nanoTime());
        PodTemplate template = wait.repeatWhileBusy(() -> PodTemplate.read(
                new Kubectl(program, Optional.empty()), request.image().podTemplate(), project()));
        for (var asset : Mounts.localAssets().entrySet())
            if (!template.mounts(asset.getKey()))
                throw new IOException(
                        "The asset '" + asset.getValue() + "' is at " + asset.getKey() + ", which a pod does"
                                + " not see. Give it a URL in the catalog, or let the pod template mount the nodes' volume there");
        return new Pod(request, template, new Kubectl(program, template.namespace()), name, wait);
    }

    /** Not from the command's variables, which a step can set. */
    private static ProjectName project() {
        try {
            return RunStorage.of(Mobula.current()).project();
        } catch (IllegalStateException withoutSession) {
            return ProjectName.fromEnvironment(System.getenv()).orElse(ProjectName.DEFAULT);
        }
    }

    /** All attempts of a step give the same name to their first pod, to their second one, and so on. */
    private static String nextName() {
        Optional<StepContext> context = StepContext.find();
        if (context.isEmpty()) return "mobula-" + UUID.randomUUID();
        String hash = new HashInput()
                .text(context.get().idempotencyKey())
                .number(ArtifactTracker.find()
                        .map(ArtifactTracker::nextPodNumber)
                        .orElse(0))
                .sha256();
        String title = ("mobula-" + context.get().run() + "-" + context.get().path())
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        return "%.46s-%.16s".formatted(title, hash); // the name of a Job has at most 63 characters
    }

    /** Starts the pod or finds it, waits for its program, and fetches the results. */
    public Exit run(Output output) throws IOException, InterruptedException {
        var files = new PodFiles(kubectl, name, request);
        var watch = new PodWatch(files, template.user(), output, wait);
        String digest = request.digest();
        try (var lease = new PodLease(kubectl, name)) {
            Optional<Instant> adopted = wait.repeatWhileBusy(() -> lease.adopt(digest));
            try {
                if (adopted.isPresent()) noteAdopted(adopted.get());
                else lease.create(new PodManifest(name, request, template, resources), digest, wait);
                PodState.Ended end = watch.awaitEnd();
                delete(lease);
                return new Exit(end.exitCode(), hint(end));
            } catch (IOException | InterruptedException | RuntimeException failure) {
                boolean isInterrupted = Thread.interrupted() || failure instanceof InterruptedException;
                if (isInterrupted && step.isPresent() && !step.get().isCalledOff())
                    throw failure; // the process is ending
                if (isInterrupted) watch.keepResults();
                delete(lease);
                throw failure;
            }
        }
    }

    private void noteAdopted(Instant created) {
        System.err.println("Continuing with the pod " + name + " of an earlier attempt");
        step.ifPresent(attempt -> attempt.noteAdoptedWork(created));
    }

    private void delete(PodLease lease) throws InterruptedException {
        try {
            lease.delete();
        } catch (IOException unanswered) {
            System.err.println("Could not delete the pod " + name + ". Kubernetes does that in about "
                    + PodLease.TERM.toMinutes() + " minutes. " + unanswered.getMessage());
        }
    }

    private String hint(PodState.Ended end) {
        if (!end.isOutOfMemory()) return end.detail().map(text -> "\n" + text).orElse("");
        long limitBytes = (long) resources.amount(Resources.MEMORY);
        return limitBytes == 0
                ? "\nThe pod has run out of memory. Give the step the memory that it needs"
                : "\nThe pod has exceeded the step's memory of " + (limitBytes >> 20) + " MiB. Raise it";
    }
}
