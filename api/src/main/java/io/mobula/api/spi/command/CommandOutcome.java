package io.mobula.api.spi.command;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.PrintableText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the facts of one command that a calling program needs. The command also prints them for people, in words
 * that may change.
 *
 * <p>Thread safety: one thread.
 */
public final class CommandOutcome {
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 20;

    /** A mistake in a file. Lines and columns count from 1. */
    public record Mistake(String file, int line, int column, String message) {}

    /**
     * The outcome as programs read it from JSON.
     *
     * @param run the id of the run that was started or found
     * @param code the error code of the first failure that has one
     * @param message the cause and the remedy of the failures that are no mistakes in a file
     */
    public record Fields(
            Optional<String> run, Optional<String> code, Optional<String> message, List<Mistake> mistakes) {
        public static final Fields NONE = new Fields(Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }

    private final Set<Mistake> mistakes = new LinkedHashSet<>();
    private final List<String> messages = new ArrayList<>();
    private Optional<String> run = Optional.empty();
    private Optional<String> code = Optional.empty();

    /** Begins an outcome without any facts. */
    public CommandOutcome() {}

    public void setRun(String id) {
        run = Optional.of(id);
    }

    public void addMistake(Mistake mistake) {
        mistakes.add(new Mistake(
                PrintableText.of(mistake.file), mistake.line, mistake.column, PrintableText.of(mistake.message)));
    }

    public void addMessage(String message) {
        messages.add(message.lines().map(PrintableText::of).collect(Collectors.joining("\n")));
    }

    public void addCode(String name) {
        if (code.isEmpty()) code = Optional.of(name);
    }

    /** Takes the code of the failure, or else that of its nearest cause with a code. */
    public void addCodeOf(Throwable failure) {
        Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .forEach(cause -> {
                    if (cause instanceof CodedException coded) addCode(coded.codeName());
                });
    }

    public Fields fields() {
        Optional<String> message = messages.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", messages));
        return new Fields(run, code, message, List.copyOf(mistakes));
    }
}
