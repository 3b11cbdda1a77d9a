package io.mobula.workflow.file;

import io.mobula.workflow.file.reading.Problems;
import io.mobula.yaml.Mistake;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Thrown for a workflow file with mistakes. Its message has one line for each, which begins with {@code file:line:column}. */
public final class WorkflowFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** One mistake. Lines and columns count from 1. */
    public record Problem(String file, int line, int column, String message) implements Serializable {}

    /** Null in a stored exception that lacks them (ADR 101). */
    private final Problem @Nullable [] problems;

    WorkflowFileException(String message, List<Problem> problems, @Nullable Throwable cause) {
        super(message, cause);
        this.problems = problems.toArray(Problem[]::new);
    }

    static WorkflowFileException of(Problems found) {
        List<Mistake> shown = found.shown();
        String more = found.hasMoreThanShown() ? "\nThe file may have more mistakes. Fix these first." : "";
        return new WorkflowFileException(
                shown.stream().map(Mistake::getMessage).collect(Collectors.joining("\n", "", more)),
                shown.stream()
                        .map(one -> new Problem(
                                one.place().file(),
                                one.place().line(),
                                one.place().column(),
                                one.problem()))
                        .toList(),
                shown.stream()
                        .map(Mistake::getCause)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null));
    }

    /** The mistakes that the message lists. Empty if the failure has no place in a file. */
    public List<Problem> problems() {
        return problems == null ? List.of() : List.of(problems);
    }
}
