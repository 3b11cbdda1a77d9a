package io.mobula.cli.cluster;

import io.mobula.api.Gpus;
import io.mobula.credential.JobToken;
import io.mobula.output.ExitCode;
import io.mobula.system.CommandFailed;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The process of a running node. Its standard input is a pipe from this process, so that the node notices when this process is killed, and ends too. */
final class NodeProcess {
    /** Called once, on another thread, when the process has ended. */
    interface ExitListener {
        void exited(long pid, int exitCode);
    }

    private final Process process;

    private NodeProcess(Process process) {
        this.process = process;
    }

    /** Longest time between the end of a process and the call of the listener, in which the rest of its output is read. */
    private static final Duration REST_OF_OUTPUT = Duration.ofSeconds(1);

    /** Starts the node. Waits for the end of the process, not of its output, because a child process of the node can keep the output open. */
    static NodeProcess start(Supervisor.Launch node, ExitListener onExit) {
        try {
            ProcessBuilder builder = new ProcessBuilder(node.command()).redirectErrorStream(true);
            PerNodeSettings.variables().forEach(builder.environment()::remove);
            builder.environment().remove(JobToken.USER_VARIABLE); // a node reads the token's file
            if (!node.endBefore().isEmpty()) builder.environment().put(ExitCode.BEFORE, node.endBefore());
            if (node.hidesGpus()) builder.environment().put(Gpus.VARIABLE, "");
            Process process = builder.start();
            Thread log = Thread.ofPlatform()
                    .daemon()
                    .name("log-" + node.name())
                    .start(() -> node.log().drain(process.getInputStream()));
            Thread.ofVirtual().name("exit-" + node.name()).start(() -> {
                int exitCode = process.onExit().join().exitValue();
                Threads.awaitEnd(log, REST_OF_OUTPUT);
                onExit.exited(process.pid(), exitCode);
            });
            return new NodeProcess(process);
        } catch (IOException failed) {
            throw new CommandFailed(
                    "Cannot start the process of %s: %s.".formatted(node.name(), failed.getMessage()), failed);
        }
    }

    long pid() {
        return process.pid();
    }

    /** Sends SIGTERM and closes the standard input. Both together stop the node without a drain. */
    void askToStop() {
        process.destroy();
    }

    /** Stops a node that is up, without a signal. */
    void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException broken) {
            askToStop();
        }
    }

    /** Waits until the process has ended, and kills it when the time is up or this thread is interrupted. */
    void awaitStopped(Duration atMost) {
        try {
            if (process.waitFor(atMost.toNanos(), TimeUnit.NANOSECONDS)) return;
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly().onExit().join();
    }
}
