package io.mobula.warmjvm;

import io.mobula.api.spi.ThisProgram;
import io.mobula.cli.Main;
import io.mobula.launch.LaunchPath;
import io.mobula.launch.Launcher;
import io.mobula.launch.NeedsNewJvm;
import io.mobula.launch.WarmLoader;
import io.mobula.reuse.JvmState;
import io.mobula.reuse.PlatformThreads;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one call as the {@code java} command would: on a new thread named main, until all threads but daemons have ended. */
final class CallRun {
    private static final int UNCAUGHT_EXCEPTION = 1;

    /** The threads of a pool end just after its {@code close} has returned. */
    private static final Duration DAEMON_END_WAIT = Duration.ofMillis(10);

    private final Call call;
    private final CallChannel channel;
    private final Optional<LaunchPath> path;
    private int code = UNCAUGHT_EXCEPTION;
    private @Nullable NeedsNewJvm refusal;

    /** @param libraries empty in a JVM for commands */
    CallRun(Call call, CallChannel channel, Optional<List<Path>> libraries) {
        this.call = call;
        this.channel = channel;
        String first = call.words().getFirst();
        path = libraries.map(jars -> new LaunchPath(jars, first.isEmpty() ? List.of() : LaunchPath.split(first)));
    }

    /** Returns the exit code. Exits the JVM if the program leaves a daemon thread, which only that can stop. */
    int run() throws IOException, InterruptedException, NeedsNewJvm {
        try (var loader = new WarmLoader(path.map(LaunchPath::program).orElse(List.of()))) {
            Runnable end = ThisProgram.begin(loader, call.terminal());
            Thread main = Threads.platform("main").unstarted(() -> runMain(loader));
            main.setContextClassLoader(loader);
            main.start();
            for (Optional<Thread> next = Optional.of(main); next.isPresent(); next = otherThread())
                next.get().join();
            // Before the loader closes, because such a thread may load classes until the JVM halts.
            Optional<Thread> daemon = daemonOf(loader);
            if (daemon.isPresent())
                exit(code, "the daemon thread " + daemon.get().getName() + " still runs");
            end.run();
        }
        if (refusal != null) throw refusal;
        return code;
    }

    /** Ends the JVM as if it had been started for this call. */
    static void exit(int code, String reason) {
        StandardStreams.log("This JVM ends with its call: " + reason);
        System.exit(code);
    }

    private void runMain(ClassLoader loader) {
        try {
            Launcher.Start start = prepare(loader);
            channel.started(call);
            code = start.run();
        } catch (NeedsNewJvm refused) {
            refusal = refused;
        } catch (Throwable uncaught) {
            if (uncaught instanceof Error)
                JvmState.changedForGood(uncaught.getClass().getName() + " was thrown");
            Thread main = Thread.currentThread();
            main.getUncaughtExceptionHandler().uncaughtException(main, uncaught);
        }
    }

    private Launcher.Start prepare(ClassLoader loader) throws NeedsNewJvm {
        List<String> words = call.words();
        if (path.isEmpty()) {
            ThisProgram.setProperty("sun.java.command", Main.class.getName() + " " + String.join(" ", words));
            return () -> Main.runInThisJvm(words);
        }
        try {
            return Launcher.inWarmJvm(
                    path.get(), loader, StandardStreams.inputOf(call), words.subList(1, words.size()));
        } catch (NeedsNewJvm refused) {
            throw refused;
        } catch (Throwable unexpected) {
            throw new NeedsNewJvm("the program could not be prepared: " + unexpected);
        }
    }

    /** A program's threads inherit its class loader, and those of the runtime and the JDK's pools do not. */
    private Optional<Thread> daemonOf(ClassLoader program) throws InterruptedException {
        if (path.isEmpty() || refusal != null) return Optional.empty();
        long endNanos = System.nanoTime() + DAEMON_END_WAIT.toNanos();
        for (Thread thread : PlatformThreads.running()) {
            boolean isOfProgram = Stream.iterate(
                            thread.getContextClassLoader(), Objects::nonNull, ClassLoader::getParent)
                    .anyMatch(program::equals);
            if (isOfProgram && !thread.join(Duration.ofNanos(endNanos - System.nanoTime()))) return Optional.of(thread);
        }
        return Optional.empty();
    }

    /** A thread that would keep a JVM alive. A command waits for none, because its own JVM ends with {@code exit}. */
    private Optional<Thread> otherThread() {
        if (path.isEmpty()) return Optional.empty();
        return PlatformThreads.running().stream()
                .filter(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()))
                .findAny();
    }
}
