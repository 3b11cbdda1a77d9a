package io.mobula.run.record;

import java.util.ServiceLoader;

/**
 * Translates between today's records and those of the releases up to {@code f9ca2fbd}, which had no schemas, and
 * knows each {@link MovedFact}. It is found as a service, so that no other code depends on those formats, and is
 * loaded only if they occur.
 */
public interface EarlierRecords {
    /** The protocol version from which all nodes read records with a schema. */
    int SCHEMAS_SINCE_PROTOCOL = 6;

    static EarlierRecords get() {
        final class Loaded {
            static final EarlierRecords SERVICE = ServiceLoader.load(
                            EarlierRecords.class, EarlierRecords.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalStateException(
                                    "The reader for the runs of earlier releases is missing. If you build one jar of all libraries, keep their files in META-INF/services"));
        }
        return Loaded.SERVICE;
    }

    /**
     * The record in today's format. Failure: {@link UnreadableRecord}.
     *
     * @param kind the number of its {@link StoredRecord}
     */
    byte[] toCurrent(int kind, byte[] earlier);

    /** {@link MovedFact#reveal} for the fields of a message. */
    byte[] reveal(MovedFact fact, byte[] message);
}
