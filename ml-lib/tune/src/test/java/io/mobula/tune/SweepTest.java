package io.mobula.tune;

import io.mobula.api.Mobula;
import java.util.function.Consumer;

/** Tests complete sweeps in this JVM, in embedded and in strict mode. */
class SweepTest extends SweepContract {
    @Override
    void everywhere(Consumer<Mobula> test) {
        Sweeps.everywhere(test);
    }
}
