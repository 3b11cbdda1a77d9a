package io.mobula.watch;

/** The importance of an event. */
public enum Severity {
    INFO(1),
    WARNING(2),
    ERROR(3);

    private final int code;

    Severity(int code) {
        this.code = code;
    }

    /** The number used in messages and files. It must never change. */
    public int code() {
        return code;
    }
}
