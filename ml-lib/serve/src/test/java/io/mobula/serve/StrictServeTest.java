package io.mobula.serve;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import org.junit.jupiter.api.Tag;

/** Tests serving in strict mode, which behaves like a cluster: each job loads its own classes, and all values are encoded. */
@Tag("slow")
class StrictServeTest extends RuntimeServeContract {
    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.strict());
    }
}
