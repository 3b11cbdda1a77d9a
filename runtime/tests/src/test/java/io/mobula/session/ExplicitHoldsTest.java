package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.Providers;
import org.junit.jupiter.api.Test;

class ExplicitHoldsTest extends ExplicitHoldsContract {
    @Override
    protected Mobula open() {
        return Providers.get().embeddedWithStore(Resources.cpus(2), Bytes.mebi(64));
    }

    @Test
    void sharedHandlesIgnoreARelease() {
        try (Mobula shared = Mobula.connect(ConnectOptions.embedded())) {
            ObjectRef<Integer> ref = shared.put(1);
            ActorHandle<StringBuilder> actor = shared.start(StringBuilder::new);
            release(ref, actor);
            assertEquals(1, actor.call(text -> text.length() + ref.get()).get());
        }
    }
}
