package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.system.ProcessTrees;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A shell process that finds and signals the processes of one command at a time. It reads its orders from a pipe, which
 * the operating system closes after any death of this JVM; it then kills the processes, removes their
 * container, and deletes their folder.
 */
final class Watchdog {
    /** The way to list processes. */
    enum Listing {
        PROC,
        PS;

        static final Listing OF_MACHINE = Files.isReadable(Path.of("/proc/self/stat")) ? PROC : PS;
    }

    /** The name of a command's variable is this and its id, so that nested commands keep the outer variable. */
    static final String VARIABLE = "MOBULA_COMMAND_";

    /** The script in a command's folder that removes its container. {@link #SCRIPT} has the same name. */
    static final String REMOVAL = "remove.sh";

    /** A watchdog waits this long for another command, because it takes longer to start than many a program. */
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(1);

    /** Idle watchdogs, the newest last. */
    private static final Deque<Watchdog> IDLE = new ArrayDeque<>();

    /**
     * Reads the id of a command, the process id of its program, and names of signals. It answers each signal with the
     * processes that were left. An empty id means that there is no command. Between commands, it may have a
     * spare named pipe, which it deletes at its end.
     *
     * <p>A process belongs to the command if its parent, its group or its session does, or if it has the command's
     * variable. A zombie counts only while it has further threads, which still hold its files and locks.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM PIPE
            listing=$1 variable=$2 prefix=$3 id=
            list() {
              if [ "$listing" = PROC ]; then
                grep -lsE -e "^($1) .*\\) ([^Z] |Z ([-0-9]+ ){16}([2-9]|[0-9]{2,}) )" \\
                  -e "\\) [^Z] ([0-9]+ ){0,2}($1) " /proc/[0-9]*/stat
                grep -lsF "$variable$id=" /proc/[0-9]*/environ
              else
                ps -A -o pid= -o ppid= -o pgid= -o stat= | sed -nE -e '/Z/d' -e "/(^| )($1) /s/^ *([0-9]+).*/\\1/p"
              fi
            }
            send() {
              for round in 1 2 3 4 5 6 7 8; do
                before=$members any=${leader:-none}
                for pid in $members; do any="$any|$pid"; done
                members=
                for pid in $(list "$any"); do
                  pid=${pid#/proc/}
                  case "$members " in *" ${pid%/*} "*) ;; *) members="$members ${pid%/*}" ;; esac
                done
                [ "$members" = "$before" ] && break
              done
              if [ -n "$members" ]; then kill -"$1" $members; else leader=; fi
            }
            while read -r order value; do
              case $order in
                command) id=$value leader= members= ;;
                program) leader=$value ;;
                pipe) echo $(mkfifo -m 600 "$prefix$$.pipe" 2>&1) ;;
                signal) send "$value"; echo $members ;;
              esac
            done
            rm -f -- "$prefix$$.pipe"
            [ -n "$id" ] || exit
            tries=0
            while send KILL; [ -n "$members" ] && [ $((tries += 1)) -lt 600 ]; do sleep 0.1; done
            [ -f "$prefix$id-$$/remove.sh" ] && /bin/sh "$prefix$id-$$/remove.sh" >/dev/null
            rm -rf -- "$prefix$id-$$"
            """;

    private final List<String> words;
    private final Process shell;
    private final Path sparePipe;

    /** The number of commands that this watchdog has ended. Guarded by {@link #IDLE}. */
    private long commands;

    private Watchdog(List<String> words, String folderPrefix) throws IOException {
        this.words = words;
        var builder = new ProcessBuilder(words).redirectError(Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        builder.environment().merge("PATH", "/usr/bin:/bin", (own, usual) -> usual + ":" + own);
        this.shell = builder.start();
        this.sparePipe = Path.of(folderPrefix + shell.pid() + ".pipe");
    }

    /**
     * Gives a command to an idle watchdog or to a new one. Each has a session of its own, so that it survives a signal
     * to the group of this JVM.
     *
     * @param folderPrefix the folder to delete is this, the id, a hyphen and the watchdog's process id
     */
    static Watchdog of(String id, Launcher launcher, Listing listing, String folderPrefix) throws IOException {
        List<String> words = launcher.words(List.of(
                Launcher.SHELL.toString(),
                "-c",
                SCRIPT,
                ProcessTrees.WATCHDOG,
                listing.name(),
                VARIABLE,
                folderPrefix));
        Optional<Watchdog> idle = takeIdle(words);
        if (idle.isPresent() && idle.get().trySend("command " + id)) return idle.get();
        var started = new Watchdog(words, folderPrefix);
        started.send("command " + id);
        return started;
    }

    private static Optional<Watchdog> takeIdle(List<String> words) {
        synchronized (IDLE) {
            Optional<Watchdog> found = IDLE.reversed().stream()
                    .filter(one -> one.words.equals(words))
                    .findFirst();
            found.ifPresent(IDLE::removeLastOccurrence);
            return found;
        }
    }

    long pid() {
        return shell.pid();
    }

    void watch(Process program) throws IOException {
        send("program " + program.pid());
    }

    /** Moves the spare named pipe to this path. Makes one first if there is none, which Java cannot do itself. */
    void takePipe(Path pipe) throws IOException {
        if (!Files.exists(sparePipe)) {
            send("pipe");
            String errors = shell.inputReader(US_ASCII).readLine();
            if (!Files.exists(sparePipe))
                throw new IOException("Could not make the named pipe " + sparePipe + " for the output of a command: "
                        + Objects.requireNonNullElse(errors, "the watchdog was killed")
                        + ". Check that mkfifo is installed, or set java.io.tmpdir to a folder on a local disk");
        }
        AtomicFile.rename(sparePipe, pipe);
    }

    /** Keeps a pipe for the next command. No process may have it open. */
    void keepPipe(Path pipe) {
        // If the program has deleted, replaced or locked the pipe, the next command gets a new one.
        try {
            if (Files.readAttributes(pipe, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                            .isOther()
                    && Files.isReadable(pipe)
                    && Files.isWritable(pipe)) AtomicFile.rename(pipe, sparePipe);
        } catch (IOException deleted) {
            // The outcome of the command does not depend on it.
        }
    }

    /**
     * Sends a signal such as {@code TERM} to all processes of the command; {@code 0} only looks. Returns their ids as
     * text, or nothing if the watchdog itself was killed.
     */
    Optional<String> signal(String name) {
        try {
            send("signal " + name);
            return Optional.ofNullable(shell.inputReader(US_ASCII).readLine());
        } catch (IOException killed) {
            return Optional.empty();
        }
    }

    private void send(String line) throws IOException {
        shell.getOutputStream().write((line + "\n").getBytes(US_ASCII));
        shell.getOutputStream().flush();
    }

    /** Returns false if the watchdog was killed. */
    private boolean trySend(String line) {
        try {
            send(line);
            return true;
        } catch (IOException killed) {
            return false;
        }
    }

    /** Makes the watchdog forget its command, and offers it to the next one. */
    void release() {
        if (!trySend("command")) {
            CommandFolders.delete(sparePipe);
            return;
        }
        synchronized (IDLE) {
            long ended = ++commands;
            IDLE.addLast(this);
            CompletableFuture.delayedExecutor(IDLE_LIMIT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> endIfIdleSince(ended));
        }
    }

    private void endIfIdleSince(long command) {
        synchronized (IDLE) {
            if (commands != command || !IDLE.remove(this)) return;
        }
        CommandFolders.delete(sparePipe);
        shell.destroyForcibly();
    }
}
