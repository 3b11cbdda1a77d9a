package io.mobula.train.collective;

/**
 * The newest collective call of a rank. It shows how far the rank has come.
 *
 * @param call the call, {@code all-reduce 17 (25,000,000 elements)}; empty before the first one
 * @param sequence the number of the call, from 1; 0 before the first one
 * @param inside whether the call is still running
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public record Position(String call, long sequence, Inside inside) {
    /** Where the thread of the rank is: in a collective call, or in the code of the loop. */
    public enum Inside {
        CALL,
        OWN_CODE
    }

    static final Position START = new Position("", 0, Inside.OWN_CODE);
}
