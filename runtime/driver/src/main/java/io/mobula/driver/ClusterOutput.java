package io.mobula.driver;

import io.mobula.attach.client.Attachment;
import io.mobula.attach.message.Listening;
import io.mobula.output.Printed;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Shows the output of a driver's tasks and actors, which its home passes on.
 *
 * <p>Delivery: at most once, in order for each process. Lines that are on their way when a connection breaks, or that
 * are printed faster than they can be shown, are only in the node's files.
 *
 * <p>Thread safety: any thread. Only {@link #flush} and {@link #close} wait for nodes, for a short time.
 */
final class ClusterOutput implements AutoCloseable {
    /** The longest wait for the last lines. */
    private static final Duration LAST_LIMIT = Duration.ofSeconds(3);

    private static final Logger LOG = LazyLogger.of(ClusterOutput.class);

    private final Attachment attachment;
    private final Optional<TaskLines> lines;
    private final AtomicBoolean closed = new AtomicBoolean();

    ClusterOutput(Attachment attachment, Listening how) {
        this.attachment = attachment;
        String job = how.submittedAs().orElse(attachment.driver().toString());
        this.lines = switch (how.wish()) {
            case LINES -> Optional.of(new TaskLines(job, TaskLines.Styling.of(System.getenv())));
            case NAMES_ONLY -> Optional.empty();
        };
    }

    void printed(String node, List<Printed> printed) {
        lines.ifPresent(shown -> shown.printed(node, printed));
    }

    /** Shows the lines printed so far, as far as the nodes answer in time. */
    void flush() {
        if (lines.isEmpty() || closed.get()) return;
        collect();
        lines.get().flush();
    }

    /** Shows the last lines, like {@link #flush}. */
    @Override
    public void close() {
        if (lines.isEmpty() || !closed.compareAndSet(false, true)) return;
        collect();
        lines.get().close();
    }

    private void collect() {
        try {
            attachment.collectPrinted().get(LAST_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("Some nodes did not send their last output: {}", e.toString());
        }
    }
}
