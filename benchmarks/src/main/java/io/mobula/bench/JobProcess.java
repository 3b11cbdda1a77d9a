package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A program that runs a job for each line of its input, and answers with the job's seconds. It first prints one such answer when it is ready. */
final class JobProcess implements AutoCloseable {
    private static final String ANSWER = "seconds\t";
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    private final ChildProcess child;

    /** A job has taken too long, and its program was killed. */
    static final class OverLimit extends IOException {
        private static final long serialVersionUID = 1L;

        OverLimit(Duration limit) {
            super("A program has not answered within " + limit.toSeconds() + " s.");
        }
    }

    JobProcess(List<String> command, Map<String, String> environment, Path folder)
            throws IOException, InterruptedException {
        child = ChildProcess.isolated(command, environment, folder);
        try {
            var _ = answer(START_LIMIT);
        } catch (OverLimit _) {
            throw child.failure("A program has not started.");
        }
    }

    double run(String job, Object source, Path target, Duration limit) throws IOException, InterruptedException {
        child.send(job + "\t" + source + "\t" + target);
        return answer(limit);
    }

    private double answer(Duration limit) throws IOException, InterruptedException {
        var line = new FutureTask<>(() -> child.lineWith(ANSWER));
        Thread.ofPlatform().daemon().start(line);
        try {
            String text = line.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return Double.parseDouble(text.substring(text.indexOf(ANSWER) + ANSWER.length()));
        } catch (ExecutionException _) {
            throw child.failure("A program has failed.");
        } catch (TimeoutException _) {
            List<ProcessHandle> helpers = child.process().descendants().toList();
            child.process().destroy();
            child.close();
            helpers.forEach(ProcessHandle::destroyForcibly);
            throw new OverLimit(limit);
        }
    }

    @Override
    public void close() throws IOException {
        child.close();
    }
}
