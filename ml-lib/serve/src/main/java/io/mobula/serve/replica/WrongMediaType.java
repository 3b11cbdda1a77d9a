package io.mobula.serve.replica;

/** Thrown when a route cannot read a body of this media type. The client gets status 415. */
public final class WrongMediaType extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WrongMediaType(String wanted, String given) {
        super("This route takes " + wanted + ", not " + given, null, false, false);
    }
}
