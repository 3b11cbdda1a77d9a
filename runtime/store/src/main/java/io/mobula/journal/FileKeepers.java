package io.mobula.journal;

import io.mobula.api.spi.SavedValue;
import java.util.stream.Stream;

/** A table that divides the kept files among the nodes that must store them. Thread safety: one thread at a time. */
public interface FileKeepers {
    void add(SavedValue.File file);

    void remove(SavedValue.File file);

    /** The files that the node must store now and whose hashes sort after {@code after}, in that order. Valid until the next call. */
    Stream<SavedValue.File> shareOf(String node, String after);
}
