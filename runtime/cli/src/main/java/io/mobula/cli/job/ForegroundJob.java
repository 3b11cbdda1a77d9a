package io.mobula.cli.job;

import io.mobula.cli.job.JobService.Backpressure;
import io.mobula.cli.job.JobService.Source;
import io.mobula.cli.text.Console;
import io.mobula.report.Job;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Locale;

/**
 * Shows a submitted job's output in the terminal that submitted it, and lets the user stop or detach the job with Ctrl-C.
 *
 * <p>Thread safety: {@link #interrupted} is called on another thread. No output is printed while it asks the user.
 */
public final class ForegroundJob {
    /** Exit code of a command that Ctrl-C ended. */
    public static final int INTERRUPTED = 130;

    /** Whether somebody can answer a question in the terminal. */
    public enum Audience {
        /** A user who can answer. */
        PERSON,
        /** A script: Ctrl-C stops the job without a question. */
        SCRIPT
    }

    /** Why the terminal no longer shows the job's output. */
    public sealed interface Outcome {
        /** The job has ended. */
        record Ended(Job job) implements Outcome {}

        /** The user detached the job, which keeps running. */
        record Detached() implements Outcome {}

        /** The user stopped the job. */
        record Interrupted(Job job) implements Outcome {}
    }

    /** The user's answer to Ctrl-C. */
    private enum Wish {
        NONE,
        DETACH,
        STOP
    }

    private final JobService service;
    private final Target node;
    private final Job job;
    private final Console console;
    private final Audience audience;
    private final InputStream answers;
    private final OutputStream output;

    private volatile Wish wish = Wish.NONE;
    private volatile boolean asking;
    private volatile boolean midLine;

    public ForegroundJob(JobService service, Target node, Job job, LogCopy.Terminal terminal, Audience audience) {
        this(service, node, job, terminal, audience, System.in);
    }

    ForegroundJob(
            JobService service,
            Target node,
            Job job,
            LogCopy.Terminal terminal,
            Audience audience,
            InputStream answers) {
        this.service = service;
        this.node = node;
        this.job = job;
        this.console = terminal.console();
        this.output = terminal.output();
        this.audience = audience;
        this.answers = answers;
    }

    /** Prints the job's output until the job has ended or the user detaches it. */
    public Outcome attend() throws InterruptedException {
        var quietWhileAsking = new LogCopy.Terminal(new Pausing(), console);
        new LogCopy(service, node, new Source.OfJob(job.id()), quietWhileAsking)
                .follow(0, Backpressure.BLOCK_WRITER, () -> wish == Wish.DETACH);
        if (midLine) console.err().println(); // messages about the job start on a new line
        if (wish == Wish.DETACH) return new Outcome.Detached();
        Job ended = service.job(node, job.id());
        return wish == Wish.STOP ? new Outcome.Interrupted(ended) : new Outcome.Ended(ended);
    }

    /** Handles Ctrl-C. The first one asks the user, the second stops the job, and the third ends this command even if the job still runs. */
    public void interrupted() {
        if (wish == Wish.STOP) Runtime.getRuntime().halt(INTERRUPTED);
        if (audience == Audience.SCRIPT || asking) {
            stop();
            return;
        }
        asking = true;
        ask();
        answered();
    }

    private synchronized void answered() {
        asking = false;
        notifyAll();
    }

    private synchronized void awaitAnswer() throws InterruptedException {
        while (asking && wish == Wish.NONE) wait();
    }

    private void ask() {
        console.err()
                .printf(
                        "%n%s is still running. Press d to leave it running (detach), s or Ctrl-C to stop it [d] ",
                        job.id());
        console.err().flush();
        String answer = line().strip().toLowerCase(Locale.ROOT);
        if (wish != Wish.NONE) return; // a second Ctrl-C came before the answer
        if (answer.startsWith("s")) stop();
        else wish = Wish.DETACH;
    }

    private String line() {
        var line = new StringBuilder();
        try {
            for (int c = answers.read(); c >= 0 && c != '\n'; c = answers.read()) line.append((char) c);
        } catch (IOException closed) {
            // Counts as an empty answer, which leaves the job running.
        }
        return line.toString();
    }

    private void stop() {
        wish = Wish.STOP;
        console.err().printf("%nStopping %s ...%n", job.id());
        console.err().flush();
        answered();
        try {
            service.stop(node, job.id());
        } catch (RuntimeException notHeard) {
            console.failure(String.valueOf(notHeard.getMessage()));
        }
    }

    /** The terminal's output, which blocks writers while the user is being asked. */
    private final class Pausing extends OutputStream {
        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) return;
            try {
                awaitAnswer();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the user's answer to Ctrl-C");
            }
            output.write(bytes, offset, length);
            midLine = bytes[offset + length - 1] != '\n';
        }

        @Override
        public void flush() throws IOException {
            output.flush();
        }
    }
}
