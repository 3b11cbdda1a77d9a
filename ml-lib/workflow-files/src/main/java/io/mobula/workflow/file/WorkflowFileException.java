package io.mobula.workflow.file;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thrown for a workflow file with mistakes. Its message has one line for each, which begins with {@code file:line:column}. */
public final class WorkflowFileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** One mistake. Lines and columns count from 1. */
    public record Problem(String file, int line, int column, String message) implements Serializable {}

    /** Null in an exception that an earlier release has stored. */
    private final Problem @Nullable [] problems;

    WorkflowFileException(String message, List<Problem> problems, @Nullable Throwable cause) {
        super(message, cause);
        this.problems = problems.toArray(Problem[]::new);
    }

    /** The mistakes that the message lists. Empty if the failure has no place in a file. */
    public List<Problem> problems() {
        return problems == null ? List.of() : List.of(problems);
    }
}
