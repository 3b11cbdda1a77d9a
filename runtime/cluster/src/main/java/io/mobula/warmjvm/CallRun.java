package io.mobula.warmjvm;

import io.mobula.api.spi.ThisProgram;
import io.mobula.cli.Main;
import io.mobula.launch.LaunchPath;
import io.mobula.launch.Launcher;
import io.mobula.launch.NeedsNewJvm;
import io.mobula.launch.WarmLoader;
import io.mobula.reuse.JvmState;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs one call as the {@code java} command would: on a new thread named main, until all threads but daemons have ended. */
final class CallRun {
    private static final int UNCAUGHT_EXCEPTION = 1;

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

    /** Returns the exit code. */
    int run() throws IOException, InterruptedException, NeedsNewJvm {
        try (var loader = new WarmLoader(path.map(LaunchPath::program).orElse(List.of()))) {
            Runnable end = ThisProgram.begin(loader, call.terminal());
            Thread main = Threads.platform("main").unstarted(() -> runMain(loader));
            main.setContextClassLoader(loader);
            main.start();
            for (Optional<Thread> next = Optional.of(main); next.isPresent(); next = otherThread())
                next.get().join();
            end.run();
        }
        if (refusal != null) throw refusal;
        return code;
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

    /** A thread that would keep a JVM alive. A command waits for none, because its own JVM ends with {@code exit}. */
    private Optional<Thread> otherThread() {
        if (path.isEmpty()) return Optional.empty();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && !thread.equals(Thread.currentThread()))
                .findAny();
    }
}
