package io.mobula.workflow.file.cli;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run that an {@link UploadHost} has started in place of a job.
 *
 * @param output the lines that the reading of the upload has printed
 */
public record QuickStart(String run, List<String> output) {
    static final String NAMESPACE = "uploads";
    static final String HOST_NAME = "upload-host";

    /** Slower work, such as a new environment, belongs in a job, which shows its progress and can be stopped. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(QuickStart.class);

    /** The two calls of a start. */
    interface Host {
        /** Returns the output. It changes nothing, so after any failure a job can take the upload and report its mistakes. */
        String read(UUID id, byte[] zip, String function) throws Exception;

        /** Returns the id of the run. */
        String start(UUID id);
    }

    /**
     * Starts a run of the function in a zip file that has been checked. Empty if nothing has started, because the project
     * has no host, or the host could not read the upload.
     */
    public static Optional<QuickStart> tryStart(Mobula project, byte[] zip, String function) {
        Optional<ActorHandle<Host>> found = project.withNamespace(NAMESPACE).find(Host.class, HOST_NAME);
        if (found.isEmpty()) return Optional.empty();
        UUID id = UUID.randomUUID();
        String output;
        try {
            output = found.get()
                    .withTimeout(READ_LIMIT)
                    .call(host -> host.read(id, zip, function))
                    .get();
        } catch (MobulaException unread) {
            LOG.debug("A job takes the upload of {}", function, unread);
            return Optional.empty();
        }
        String run = found.get().call(host -> host.start(id)).get();
        return Optional.of(new QuickStart(run, output.lines().toList()));
    }
}
