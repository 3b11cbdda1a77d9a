package io.mobula.session.keys;

import io.mobula.api.spi.ValueOutline;
import java.util.Collections;
import java.util.List;

/** Recognizes a pickle by its bytes, for a definition of release {@code bab90e384}, which does not say what it saves. */
final class EarlierPickles {
    /** Python actors saved pickles of protocol 5, which have these first bytes and this last one. */
    private static final List<Byte> START = List.of((byte) 0x80, (byte) 5);

    private static final byte END = '.';

    private EarlierPickles() {}

    /** @param outline that of the snapshot, which is an array of bytes */
    static boolean isPickle(ValueOutline outline, byte[] snapshot) {
        return outline.data() instanceof List<?> bytes
                && Collections.indexOfSubList(bytes, START) == 0
                && snapshot[snapshot.length - 1] == END;
    }
}
