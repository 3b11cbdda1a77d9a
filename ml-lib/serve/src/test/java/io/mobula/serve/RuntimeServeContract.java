package io.mobula.serve;

import io.mobula.api.Mobula;
import org.junit.jupiter.api.Nested;

/** Adds the tests in which a replica needs the object store, which the actors of {@link LocalMobula} lack. */
abstract class RuntimeServeContract extends ServeContract {
    @Nested
    class HandleBatches extends HandleBatchContract {
        @Override
        Mobula connect() {
            return RuntimeServeContract.this.connect();
        }

        @Override
        void disconnect(Mobula session) {
            RuntimeServeContract.this.disconnect(session);
        }
    }
}
