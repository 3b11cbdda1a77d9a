package io.mobula.notification;

import io.mobula.api.error.CodedException;
import java.util.Map;

/** Thrown when a request about a notification cannot be carried out. */
public final class NotificationException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Code {
        /** No notification has this name. Remedy: See {@code mobula notifications}, also with {@code --local}. */
        NOTIFICATION_UNKNOWN,
        /**
         * No control node has reported the outcome of a test in time. Remedy: See {@code mobula events} and the logs of
         * the control nodes.
         */
        NOTIFICATION_TEST_UNANSWERED
    }

    private final Code code;

    public NotificationException(Code code, String detail) {
        super(code.name(), detail, Map.of(), null);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }
}
