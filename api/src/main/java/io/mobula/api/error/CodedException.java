package io.mobula.api.error;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The superclass of all exceptions that have a code: {@link MobulaException} for tasks, actors, objects and sessions,
 * and those of the libraries, such as {@code WorkflowException} and {@code SweepException}.
 *
 * {@snippet :
 * catch (CodedException e) {
 *   alerts.send(e.codeName(), e.detail(), e.context());
 * }
 * }
 *
 * <p>The message reads {@code <what failed>: <cause>. <what to do> [CODE task=… attempt=2/3 node=…]}. Mobula throws
 * {@code IllegalArgumentException} and {@code IllegalStateException}, too, when its API is used wrongly.
 *
 * <p>Thread safety: immutable, except for the stack trace and suppressed exceptions that every {@code Throwable} has.
 */
public abstract class CodedException extends RuntimeException {
    // This class must have no fields. Stored exceptions do not contain it.
    private static final long serialVersionUID = 1L;

    /** @param codeName the same text that {@link #codeName} returns */
    protected CodedException(String codeName, String detail, Map<String, ?> context, @Nullable Throwable cause) {
        super(format(codeName, detail, context), cause);
    }

    /** For a subclass that keeps the parts of its message in fields. */
    CodedException(String detail, @Nullable Throwable cause) {
        super(detail, cause);
    }

    static String format(String codeName, String detail, Map<String, ?> context) {
        var text = new StringBuilder(detail).append(" [").append(codeName);
        context.forEach((key, value) -> text.append(' ').append(key).append('=').append(value));
        return text.append(']').toString();
    }

    /** The code as the message shows it, such as {@code TASK_FAILED}. {@code docs/errors.md} has the remedy for each. */
    public abstract String codeName();

    /** The message without the code and the context in brackets. */
    public String detail() {
        return String.valueOf(getMessage()).substring(0, detailLength());
    }

    /** Details such as the task, its attempt and its node, in the order of the message. */
    public Map<String, String> context() {
        String brackets = String.valueOf(getMessage()).substring(detailLength());
        var context = new LinkedHashMap<String, String>();
        for (String entry : brackets.replaceFirst("]$", "").split(" (?=\\w+=)", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) context.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        return Collections.unmodifiableMap(context);
    }

    private int detailLength() {
        String message = String.valueOf(getMessage());
        int brackets = message.lastIndexOf(" [" + codeName());
        return brackets < 0 ? message.length() : brackets;
    }

    /** Finds the first exception of this type in the chain of causes. */
    public <X extends Throwable> Optional<X> cause(Class<X> type) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>()); // causes may form a cycle
        for (Throwable t = getCause(); t != null && seen.add(t); t = t.getCause()) {
            if (type.isInstance(t)) return Optional.of(type.cast(t));
        }
        return Optional.empty();
    }
}
