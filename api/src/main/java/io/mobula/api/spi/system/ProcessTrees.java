package io.mobula.api.spi.system;

import java.util.List;
import java.util.stream.Stream;

/** Lists the processes that must end with a JVM, and lets others leave its session. */
public final class ProcessTrees {
    /** An argument of each process that outlives its JVM in order to kill the programs of a command. */
    public static final String WATCHDOG = "mobula-watchdog";

    /**
     * For {@code perl -e}: becomes the program in its arguments, as the leader of a new session. macOS has Perl, but no
     * {@code setsid}.
     */
    public static final String PERL_SETSID =
            "use POSIX (); POSIX::setsid(); exec {$ARGV[0]} @ARGV; print STDERR \"$ARGV[0]: $!\\n\"; exit 127";

    private ProcessTrees() {}

    /** The descendants without the watchdogs, which also find the processes that have left this tree. */
    public static Stream<ProcessHandle> descendants(ProcessHandle parent) {
        return parent.descendants().filter(process -> !isWatchdog(process));
    }

    public static boolean isWatchdog(ProcessHandle process) {
        return process.info()
                .arguments()
                .filter(words -> List.of(words).contains(WATCHDOG))
                .isPresent();
    }
}
