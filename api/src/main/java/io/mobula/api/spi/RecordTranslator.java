package io.mobula.api.spi;

/**
 * Rewrites the journal's records for programs that run the libraries of {@code f9ca2fbd} or an earlier release. Those
 * read records only without a schema. The libraries of a node provide it as a service.
 *
 * <p>Thread safety: any thread. It does not block.
 */
public interface RecordTranslator {
    /** Programs that speak this protocol version need no translation. */
    int UNTIL_PROTOCOL = 6;

    /**
     * A header or a record as those releases read it. Bytes that need no translation, or have none, stay as they are.
     *
     * @param stream its name in the journal of all projects
     */
    byte[] forEarlierRelease(String stream, byte[] record);
}
