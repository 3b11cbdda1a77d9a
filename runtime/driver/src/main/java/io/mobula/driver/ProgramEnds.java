package io.mobula.driver;

import io.mobula.api.spi.ThisProgram;
import io.mobula.report.ProgramEnd;
import io.mobula.report.ProgramEnd.Outcome;
import io.mobula.reuse.PlatformThreads;
import java.util.Optional;

/** Finds out how the program of this JVM ends. Each answer is empty if Mobula cannot know that. */
final class ProgramEnds {
    private static final String SIGNAL_THREAD_ENDING = " handler";

    private ProgramEnds() {}

    /** The end that the launcher has seen, or that a program in another language has told. */
    static Optional<ProgramEnd> told() {
        String told = System.getProperty(ThisProgram.END);
        if (told == null) return Optional.empty();
        for (Outcome outcome : Outcome.values())
            if (told.startsWith(outcome.name()))
                return Optional.of(new ProgramEnd(
                        outcome, told.substring(outcome.name().length()).strip()));
        return Optional.empty();
    }

    /** For a shutdown hook. After a signal, a thread such as {@code SIGINT handler} waits for the hooks. */
    static Optional<ProgramEnd> atExit() {
        Optional<ProgramEnd> told = told();
        if (told.isPresent()) return told;
        for (Thread thread : PlatformThreads.running()) {
            String name = thread.getName();
            if (name.startsWith("SIG") && name.endsWith(SIGNAL_THREAD_ENDING))
                return Optional.of(new ProgramEnd(
                        Outcome.CANCELLED, "it got the signal ".concat(name.replace(SIGNAL_THREAD_ENDING, ""))));
        }
        return Optional.empty();
    }
}
