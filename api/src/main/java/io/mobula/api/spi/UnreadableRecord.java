package io.mobula.api.spi;

/** The bytes of a record are damaged, or in an unknown format. */
public final class UnreadableRecord extends IllegalStateException {
    /** @param why a sentence about the record that begins with "it" */
    public UnreadableRecord(String why) {
        super("A record of a run cannot be read: " + why);
    }
}
