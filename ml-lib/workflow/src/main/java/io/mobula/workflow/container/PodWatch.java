package io.mobula.workflow.container;

import io.mobula.api.spi.LostProcess;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows a pod until its program has ended. Each round reads the status and does what that asks for, so it is the same
 * for a new pod, for the pod of an earlier attempt, and after a broken connection. Confined to the thread of the step.
 */
final class PodWatch {
    /** The streams of a machine that has died stay silent, so the status of a running pod is read this often. */
    private static final Duration STATUS_INTERVAL = Duration.ofSeconds(30);

    private static final Duration OUTPUT_POLL = Duration.ofMillis(20);

    /** With the pauses between them, these take longer than Kubernetes needs to report why a copy has failed. */
    private static final int MAX_FAILED_COPIES = 12;

    private static final class LostPodException extends IOException implements LostProcess {
        private static final long serialVersionUID = 1;

        LostPodException(String message) {
            super(message);
        }

        @Override
        public String why() {
            return String.valueOf(getMessage());
        }
    }

    private interface Copy {
        void run() throws IOException, InterruptedException;
    }

    private final PodFiles files;
    private final Kubectl kubectl;
    private final String name;
    private final PodRequest request;
    private final Optional<NamedUser> user;
    private final Pod.Output output;
    private final PodLog log;
    private final PodWait wait;
    private Optional<PodState> lastState = Optional.empty();
    private boolean hasInputs;
    private boolean hasStarted;
    private int failedCopies;

    PodWatch(PodFiles files, Optional<NamedUser> user, Pod.Output output, PodWait wait) {
        this.files = files;
        this.kubectl = files.kubectl();
        this.name = files.pod();
        this.request = files.request();
        this.user = user;
        this.output = output;
        this.log = new PodLog(output.log());
        this.wait = wait;
    }

    /** Returns when the node has the output and the results. */
    PodState.Ended awaitEnd() throws IOException, InterruptedException {
        while (true) {
            switch (readState()) {
                case PodState.Waiting(String why) -> noteWait(why);
                case PodState.WantsInputs() -> {
                    hasInputs = hasInputs || tryCopy(() -> files.upload(user));
                    if (hasInputs) files.release();
                    noteWait("is starting");
                }
                case PodState.Running() -> follow();
                case PodState.Ended end -> {
                    if (tryCopy(() -> collect(end))) return end;
                }
                case PodState.Lost(String why) -> throw new LostPodException("the pod " + name + " " + why);
                case PodState.Failed(String why) -> throw new IOException("The pod " + name + " " + why);
            }
            wait.pause();
        }
    }

    /** Waits for an API server that does not answer, until the pod's lease has run out anyway. */
    private PodState readState() throws IOException, InterruptedException {
        for (long firstNanos = System.nanoTime(); ; wait.pause()) {
            try {
                JsonNode pod = kubectl.find("pod/" + name).orElseGet(JsonMapper.shared()::missingNode);
                PodState state = PodState.of(pod);
                if (!lastState.equals(Optional.of(state))) wait.resetPause();
                lastState = Optional.of(state);
                if (!hasStarted && (state instanceof PodState.Running || state instanceof PodState.Ended))
                    noteStart(pod);
                return state;
            } catch (IOException unanswered) {
                if (hasPassed(PodLease.TERM, firstNanos)) throw unanswered;
                wait.note("Waiting for Kubernetes. " + unanswered.getMessage());
            }
        }
    }

    private void noteStart(JsonNode pod) {
        hasStarted = true;
        String id = PodManifest.named(pod.at("/status/containerStatuses"), PodManifest.STEP)
                .path("imageID")
                .asString("");
        var image = new Image(request.image().name(), id.substring(id.lastIndexOf(':') + 1), 0, id);
        image.recordUse(request.image().pull());
        wait.note("Running in the image %s (sha256:%s) as the pod %s/%s"
                .formatted(
                        image.name(),
                        image.sha256(),
                        pod.at("/metadata/namespace").asString(""),
                        name));
    }

    private void noteWait(String why) throws IOException {
        if (hasStarted) wait.note("The pod " + name + " " + why);
        else wait.noteNotStarted(why);
    }

    /** Shows the output until the program or the connection ends. */
    private void follow() throws IOException, InterruptedException {
        try (var lines = kubectl.follow(log.reconnect(name, "--follow"), Redirect.PIPE);
                var _ = request.image().usesEntrypoint() ? null : files.followOutput(output.file())) {
            InputStream arriving = lines.process().getInputStream();
            for (long checkedNanos = System.nanoTime(); lines.process().isAlive() || arriving.available() > 0; ) {
                byte[] piece = arriving.readNBytes(arriving.available());
                log.write(piece);
                Thread.sleep(output.show().next() || piece.length > 0 ? Duration.ZERO : OUTPUT_POLL);
                if (!hasPassed(STATUS_INTERVAL, checkedNanos)) continue;
                if (!(readState() instanceof PodState.Running)) return;
                checkedNanos = System.nanoTime();
                wait.resetPause();
            }
        }
    }

    private void collect(PodState.Ended end) throws IOException, InterruptedException {
        Path rest = request.root().resolve("log");
        kubectl.transfer(log.reconnect(name), call -> call.redirectOutput(rest.toFile()));
        Files.copy(rest, log);
        if (!request.image().usesEntrypoint()) files.completeOutput(output.file());
        if (end.exitCode() == 0) files.download();
        else keepResults();
    }

    /** Fetches the results of a program that has not succeeded, if its command keeps them. */
    void keepResults() throws InterruptedException {
        try {
            if (hasStarted && request.keepsAfterFailure()) files.download();
        } catch (IOException notFetched) {
            wait.note("Could not keep the files of the pod " + name + ". " + notFetched.getMessage());
        }
    }

    private boolean tryCopy(Copy copy) throws IOException, InterruptedException {
        try {
            copy.run();
            return true;
        } catch (IOException failure) {
            String text = "Could not copy the files of the pod " + name + ". " + failure.getMessage();
            if (++failedCopies >= MAX_FAILED_COPIES) throw new IOException(text, failure);
            wait.note(text);
            return false;
        }
    }

    private static boolean hasPassed(Duration time, long sinceNanos) {
        return System.nanoTime() - sinceNanos > time.toNanos();
    }
}
