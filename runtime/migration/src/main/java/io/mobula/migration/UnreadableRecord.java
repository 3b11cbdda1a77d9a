package io.mobula.migration;

/** The bytes of a record fit no earlier format. */
final class UnreadableRecord extends IllegalArgumentException {
    /** @param why a sentence about the record that begins with "it" */
    UnreadableRecord(String why) {
        super(why);
    }
}
