package io.mobula.api.spi;

import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives old data today's format (ADR 97). It is a service of the module {@code migration}, so that no other code
 * knows the old formats. Call {@link #get} only for old data, because it loads that module.
 *
 * <p>Thread safety: any thread. A result depends only on the arguments, and today's records stay as they are.
 */
public interface Migration {
    static Migration get() {
        return InstalledMigration.get();
    }

    /**
     * Converts a record from outside the journal, such as one within a saved value.
     *
     * <p>Failure: {@link UnreadableRecord} or {@link IllegalArgumentException} if the bytes fit no format.
     *
     * @param kind the number of the kind that the reader expects
     */
    byte[] record(int kind, byte[] old);

    /**
     * Converts the header of a stream. Bytes that are no record of the libraries, or that are damaged, stay as they are.
     *
     * @param stream the stored name, with its project
     */
    byte[] headerOf(String stream, byte[] old);

    /** Like {@link #headerOf}, for the record at an index. */
    byte[] recordOf(String stream, int index, byte[] old);

    /** Reads the value of a checkpoint that lacks the {@link ArchiveCodec#MARK}. */
    @Nullable
    Object checkpoint(byte[] old, ClassLoader program) throws IOException;

    /** The other components with which one of Mobula's own records was stored. */
    List<StoredForm> formsOf(Class<?> record);

    /** Returns the content of a deployment's submitted request that has no head. */
    Object contentOf(Record request);

    /**
     * Whether the state of a key is a Python pickle, if the key's definition does not say so.
     *
     * @param outline that of the snapshot, which is an array of bytes
     */
    boolean isPickle(ValueOutline outline, byte[] snapshot);

    /** Returns a deployment's blueprints with a ref in place of each value that they have kept. */
    Object withRefs(Record blueprints, Mobula mobula);

    /** @param facts the texts that a fingerprint has in place of a list of files, by the hashes of their paths */
    SavedPaths pathsOf(Map<String, String> facts);

    /** The files of a sweep or a training run, as its fingerprint describes them. Methods read the disk. */
    interface SavedPaths {
        /**
         * The hashes of the paths that were missing or empty, and of those folders that changed while the work ran.
         *
         * @param endMillis the last time at which the work may have written a file
         */
        List<String> outputs(Collection<Path> paths, long endMillis);

        /** One phrase for each of these paths that has a fact, and other contents now. */
        List<String> changes(Collection<Path> paths, FileHash files);

        /** The hash of the contents of a file, as runs store it. */
        interface FileHash {
            String of(Path file) throws IOException;
        }
    }
}
