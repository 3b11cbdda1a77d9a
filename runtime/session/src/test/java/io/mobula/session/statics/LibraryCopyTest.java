package io.mobula.session.statics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mobula.wire.value.ValueCodec;
import java.io.Serializable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class LibraryCopyTest {
    private static final class Mapper implements Serializable {
        private static final long serialVersionUID = 1;

        final Map<String, String> aliases = new ConcurrentHashMap<>();
        final Map<String, String> _rootDeserializers = new ConcurrentHashMap<>();
    }

    private final ClassLoader loader = LibraryCopyTest.class.getClassLoader();
    private final LibraryCopy copy = new LibraryCopy(loader, new ValueCodec(loader));
    private final Mapper ofProgram = new Mapper();
    private final Mapper ofNode = new Mapper();

    @Test
    void sendsTheEntriesOfAConcurrentMap() {
        ofProgram.aliases.put("nl", "Dutch");
        var received = (Mapper) copy.fromSent(copy.toSent(ofProgram), ofNode);
        assertEquals(Map.of("nl", "Dutch"), received.aliases);
    }

    @Test
    void aKnownCacheIsNoChange() {
        ofProgram._rootDeserializers.put("Point", "filled");
        assertSame(ofNode, copy.fromSent(copy.toSent(ofProgram), ofNode));
    }
}
