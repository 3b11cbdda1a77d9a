package io.mobula.serve.replica;

/** Thrown in place of running a request that has waited behind one long call. Its router sends it to another replica, if there is one. */
public final class NoTurn extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoTurn() {
        super("Another request blocks the object", null, false, false);
    }
}
