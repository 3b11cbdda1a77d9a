package io.mobula.api.error;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when a program cannot be submitted to a cluster, a submitted program cannot be found, or a program's files cannot travel. */
public final class JobException extends MobulaException {
    private static final long serialVersionUID = 1L;

    public JobException(ErrorCode code, String message, @Nullable Throwable cause) {
        this(code, message, Map.of(), cause);
    }

    public JobException(ErrorCode code, String message, Map<String, ?> context, @Nullable Throwable cause) {
        super(code, message, context, cause);
    }
}
