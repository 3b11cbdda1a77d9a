package io.mobula.tune;

import io.mobula.run.exec.NamedParts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the place of the trainable in a sweep whose trials are {@linkplain Sweep#ask asked for}. Runs store this record, so its name stays. */
record NoTrainable<C, M>() implements Trainable<C, M>, NamedParts {

    @Override
    public void run(C config, Trial<M> trial) {
        throw new IllegalStateException("A sweep without a trainable has started a task");
    }

    @Override
    public Map<String, @Nullable Object> parts() {
        return Map.of("the use of ask and tell", true);
    }
}
