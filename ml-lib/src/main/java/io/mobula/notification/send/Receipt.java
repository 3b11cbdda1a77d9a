package io.mobula.notification.send;

/**
 * The outcome of one attempt.
 *
 * @param detail why it has failed, or a remark on a delivered message; may be empty
 */
public record Receipt(Kind kind, String detail) {
    static final Receipt DELIVERED = new Receipt(Kind.DELIVERED, "");

    public enum Kind {
        DELIVERED,
        /** The channel does not work at the moment. */
        FAILED,
        /** The receiver works, and does not want this message. */
        REFUSED
    }

    static Receipt failed(String why) {
        return new Receipt(Kind.FAILED, why);
    }
}
