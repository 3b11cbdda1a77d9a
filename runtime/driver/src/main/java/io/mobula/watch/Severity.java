package io.mobula.watch;

/** The importance of an event. The files of events contain these names. */
public enum Severity {
    INFO,
    WARNING,
    ERROR
}
