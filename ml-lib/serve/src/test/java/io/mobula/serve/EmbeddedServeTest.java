package io.mobula.serve;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;

/** Tests serving on an embedded node. */
class EmbeddedServeTest extends RuntimeServeContract {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded());
    }
}
