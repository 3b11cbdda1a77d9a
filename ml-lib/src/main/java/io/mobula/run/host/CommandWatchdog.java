package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A shell process that kills the program of a command when this JVM dies, so that the program does not run
 * beside the next attempt. It reads a pipe from the JVM, which the operating system closes after any death.
 */
public final class CommandWatchdog implements AutoCloseable {
    private static final Path SHELL = Path.of("/bin/sh");
    private static final long GRACE_SECONDS = 2;

    /**
     * Takes the command's folder, and reads the program's process id and a line at its end. A process is stopped before its children are
     * listed, so that it starts no more. If the JVM has died before it sent the id, the program is found by its folder.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            end() {
              kill -STOP "$1" || return
              for child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do end "$child"; done
              kill -KILL "$1"
            }
            if read -r program; then
              if read -r ended; then read -r never; else end "$program"; fi
            else
              for process in /proc/[0-9]*; do [ "$process/cwd" -ef "$1" ] && end "${process#/proc/}"; done
            fi
            rm -rf -- "$1"
            """;

    /** Empty on a machine without a shell. */
    private final Optional<Process> shell;

    private CommandWatchdog(Optional<Process> shell) {
        this.shell = shell;
    }

    /** Call this before the program starts. */
    public static CommandWatchdog start(Path folder) throws IOException {
        if (!Files.isExecutable(SHELL)) return new CommandWatchdog(Optional.empty());
        return new CommandWatchdog(
                Optional.of(new ProcessBuilder(SHELL.toString(), "-c", SCRIPT, "mobula-watchdog", folder.toString())
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD)
                        .start()));
    }

    public void watch(Process program) throws IOException {
        send(Long.toString(program.pid()));
    }

    /** From now on the watchdog only removes the folder, because another process may get the program's id. */
    public void programEnded() throws IOException {
        send("ended");
    }

    /** Asks a program and its children to end, and kills them if the program has not ended soon. */
    public static void end(Process process) {
        if (!process.isAlive()) return;
        List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        family.forEach(ProcessHandle::destroy);
        process.onExit()
                .completeOnTimeout(process, GRACE_SECONDS, TimeUnit.SECONDS)
                .join();
        family.forEach(ProcessHandle::destroyForcibly);
    }

    private void send(String line) throws IOException {
        if (shell.isEmpty()) return;
        OutputStream pipe = shell.get().getOutputStream();
        pipe.write((line + "\n").getBytes(US_ASCII));
        pipe.flush();
    }

    /** Ends the watchdog. It is killed before its pipe is closed, so it does nothing more. */
    @Override
    public void close() {
        shell.ifPresent(Process::destroyForcibly);
    }
}
