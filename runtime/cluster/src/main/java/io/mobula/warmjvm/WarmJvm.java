package io.mobula.warmjvm;

import io.mobula.api.spi.SecretMask;
import io.mobula.launch.LaunchPath;
import io.mobula.launch.NeedsNewJvm;
import io.mobula.launch.ProgramCheck;
import io.mobula.reuse.JvmState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The main class of a warm JVM. It runs programs if it was started with a {@link LaunchPath}, and otherwise commands. */
public final class WarmJvm {
    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The time in which the threads of a closed session must end. */
    private static final Duration PATIENCE = Duration.ofMillis(250);

    private final Optional<List<Path>> libraries = LaunchPath.ofThisJvm().map(LaunchPath::libraries);
    private final StandardStreams streams = new StandardStreams();
    private final CallChannel channel;
    private final JvmState state;
    private final Duration maxWait;
    private IdleLimits limits;

    private WarmJvm(Path slot, Duration maxWait) throws IOException {
        this.maxWait = maxWait;
        limits = new IdleLimits(maxWait);
        channel = new CallChannel(slot);
        state = JvmState.record();
    }

    /** @param arguments the slot's folder, and the longest wait for a call in seconds */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Thread.currentThread().setName("mobula-warm-jvm");
        var jvm = new WarmJvm(Path.of(arguments[0]), Duration.ofSeconds(Long.parseLong(arguments[1])));
        StandardStreams.log("This JVM ends: " + jvm.serveCalls());
    }

    /** Returns the reason for its end. */
    private String serveCalls() throws IOException, InterruptedException {
        while (true) {
            Optional<Call> call = channel.next(IDLE_CHECK_INTERVAL);
            if (call.isPresent()) {
                serve(call.get());
                continue;
            }
            if (!channel.isReachable()) return "it has lost its slot";
            Optional<String> reason = limits.reasonToEnd();
            if (reason.isPresent()) return reason.get();
        }
    }

    private void serve(Call call) throws IOException, InterruptedException {
        try {
            accept(call);
            finish(call, new CallRun(call, channel, libraries).run());
        } catch (NeedsNewJvm refusal) {
            streams.detach();
            StandardStreams.log("A call gets a new JVM: " + refusal.getMessage());
            channel.refused(call);
        }
    }

    private void accept(Call call) throws NeedsNewJvm {
        for (String word : call.words()) ProgramCheck.checkText("an argument", word);
        for (Map.Entry<String, String> variable : System.getenv().entrySet())
            ProgramCheck.checkText(variable.getKey(), variable.getValue());
        try {
            streams.attach(call);
        } catch (IOException notShared) {
            throw new NeedsNewJvm(notShared.toString());
        }
    }

    /**
     * The caller of a program waits for the check, because hooks may still have to run and locks to be released. A
     * command closes its sessions itself, so its caller need not wait.
     */
    private void finish(Call call, int code) throws IOException {
        limits = new IdleLimits(maxWait);
        boolean isCommand = libraries.isEmpty();
        if (isCommand) {
            streams.detach();
            channel.ended(call, code);
        }
        leftBehind().ifPresent(left -> CallRun.exit(code, left));
        if (!isCommand) channel.ended(call, code);
    }

    private Optional<String> leftBehind() throws IOException {
        Optional<String> left = state.leftBehind(PATIENCE);
        if (left.isPresent()) return left;
        if (!SecretMask.ofProcess().isEmpty()) return Optional.of("it has read a secret");
        streams.detach(); // not earlier, because a program's daemon threads and hooks still use its streams
        return streams.reset() ? Optional.empty() : Optional.of("a standard stream is closed");
    }
}
