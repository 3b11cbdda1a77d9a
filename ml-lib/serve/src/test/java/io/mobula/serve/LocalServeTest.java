package io.mobula.serve;

import io.mobula.api.Mobula;
import org.junit.jupiter.api.Tag;

/** Tests serving with the simple actors of {@link LocalMobula}. */
@Tag("slow")
class LocalServeTest extends ServeContract {
    @Override
    Mobula connect() {
        return new LocalMobula();
    }
}
