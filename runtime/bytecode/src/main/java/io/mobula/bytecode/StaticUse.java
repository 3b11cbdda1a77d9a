package io.mobula.bytecode;

import io.mobula.api.spi.StaticState;

/**
 * A use of a static field whose value differs between the processes of a cluster.
 *
 * @param holder the internal name of the class with the field
 * @param field for example {@code Shapes.mutable}
 * @param line the line in the source; 0 if the class file has no line numbers
 * @param place the class that contains this line; empty if it is the body's own class
 */
record StaticUse(String holder, String field, int line, String place, Kind kind) {
    enum Kind {
        READS_ASSIGNABLE,
        READS_CHANGED,
        READS_HANDLE,
        ASSIGNS,
        CHANGES,
        DRAWS
    }

    private static final String CAPTURE = ". Copy it to a local variable, and use that in the body";

    StaticState.Use described() {
        boolean reads = kind == Kind.READS_ASSIGNABLE || kind == Kind.READS_CHANGED;
        return new StaticState.Use(worded(), reads && StaticState.mayBeSent(holder));
    }

    /** The warning, without the title of the body at its start. */
    private String worded() {
        String where = line == 0 ? field : field + " in line " + line + (place.isEmpty() ? "" : " of " + place);
        return switch (kind) {
            case READS_ASSIGNABLE ->
                " reads " + where
                        + ", a static that can be assigned: on a cluster every process has its own, as its class"
                        + " initialiser left it" + CAPTURE;
            case READS_CHANGED ->
                " reads " + where
                        + ", a static whose contents the program changes: on a cluster every process has its own, as"
                        + " its class initialiser left it" + CAPTURE;
            case READS_HANDLE ->
                " reads " + where
                        + ", a static that holds a session or a ref: on a cluster every process makes its own"
                        + CAPTURE;
            case ASSIGNS ->
                " assigns " + where + ", a static: on a cluster only the process that runs the body sees the new value."
                        + " Return the value instead";
            case CHANGES ->
                " changes the contents of " + where
                        + ", a static: on a cluster only the process that runs the body sees the change. Return the"
                        + " value instead";
            case DRAWS ->
                " draws from " + where
                        + ", a static random generator with a fixed seed: on a cluster every process draws the same"
                        + " numbers. Make one in the body, with a seed of its own for each task";
        };
    }
}
