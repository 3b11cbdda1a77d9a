package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.entries.proto.KeyDefinitionProto;
import org.junit.jupiter.api.Test;

class EarlierPicklesTest {
    @Test
    void theBytesTellAPickleIfTheDefinitionLacksTheField() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            RunStorage storage = RunStorage.of(mobula);
            assertEquals("Python pickle", typeOf(storage, new byte[] {-128, 5, 'K', 4, '.'}));
            assertEquals("byte[]", typeOf(storage, new byte[] {-128, 5, 4}));
        }
    }

    private static String typeOf(RunStorage storage, byte[] state) {
        byte[] snapshot = storage.save(state, "a state").bytes();
        return KeyInspection.outline(storage, KeyDefinitionProto.getDefaultInstance(), snapshot)
                .type();
    }
}
