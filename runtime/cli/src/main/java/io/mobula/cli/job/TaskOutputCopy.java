package io.mobula.cli.job;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.cli.text.Console;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Copies the output of a job's tasks and actors from several nodes to this terminal, line by line and ordered by time. */
public final class TaskOutputCopy implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMillis(200);

    private final LogLines log;
    private final String marker;
    private final Console console;

    /**
     * @param nodes the nodes to ask
     * @param job id of the job's driver, or id of the submitted job
     * @param marker text that a line must contain to be copied; empty for all lines
     * @throws JobException if no node has any output of the job
     */
    public TaskOutputCopy(JobService service, List<Target> nodes, String job, String marker, Console console) {
        this.marker = marker;
        this.console = console;
        var byAddress = new LinkedHashMap<String, Target>();
        nodes.forEach(node -> byAddress.put(node.address(), node));
        log = LogLines.ofTasks(
                service,
                byAddress,
                job,
                loss -> console.failure("No answer from the node at %s, so its output is missing: %s."
                        .formatted(loss.node(), loss.cause().detail())));
        if (log.isEmpty())
            throw new JobException(
                    ErrorCode.JOB_UNKNOWN,
                    "There is no output of tasks and actors of %s: they printed nothing, or the nodes deleted it to make room for newer output (setting mobula.jobs.task-output-total). A program that has ended is found only by its id, such as driver-7: see `mobula list tasks`, or `mobula jobs --all` if it was submitted. To see the output of a submitted job's main program, run `mobula logs %s`"
                            .formatted(job, job),
                    null);
    }

    /** Prints the output so far, or only its last lines. */
    public void print(OptionalInt tail) {
        if (tail.isEmpty()) {
            read(console::line);
            return;
        }
        // With a marker, all output must be read: the last lines that contain it can be anywhere.
        if (marker.isEmpty()) log.seekTail(tail.getAsInt());
        var latest = new ArrayDeque<String>();
        read(line -> {
            latest.add(line);
            if (latest.size() > tail.getAsInt()) latest.remove();
        });
        latest.forEach(console::line);
    }

    private void read(Consumer<String> each) {
        for (Optional<String> line = log.next(); line.isPresent(); line = log.next())
            if (line.get().contains(marker)) each.accept(line.get());
    }

    /** Prints new output until the job has ended on all nodes or standard output is closed. */
    public void follow() throws InterruptedException {
        while (!console.out().checkError()) {
            read(console::line);
            if (log.hasEnded()) return;
            log.await(PATIENCE);
        }
    }

    @Override
    public void close() {
        log.close();
    }
}
