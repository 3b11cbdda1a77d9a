package io.mobula.attach.message;

/** The reason why a process calls a driver through the driver's home. */
public enum DriverNeed {
    /** The process has printed lines, and wants to know whether the driver shows them. */
    LINES,

    /** The process has messages for the driver, which must open a session. */
    SESSION,

    /** The process wants to fetch objects or code from the driver, which must open a bulk connection. */
    BULK,
    /** The node wants to forward a connection of another driver, so the driver must call back (ATT-8). */
    CALL_BACK
}
