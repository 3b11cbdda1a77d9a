package io.mobula.run;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.exec.RunHooks;
import io.mobula.run.exec.RunProgram;
import java.time.InstantSource;

/**
 * Makes the decider of a program on a cluster. The control log stores this record, so its name and components stay.
 *
 * @param programs an enum constant, which is stored by its name
 */
record DeciderFactory(String program, RunProgram.Loader programs) implements ActorFactory<Decider> {
    @Override
    public Decider create() {
        Mobula mobula = Mobula.current();
        ActorHandle<Decider> self = ActorContext.current().self(Decider.class);
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        var setup = new Decider.Setup(
                mobula,
                RunStorage.of(mobula),
                InstantSource.system(),
                programs,
                name -> find(name, loader),
                RunHooks.NONE);
        return Decider.start(setup, program, self::kill);
    }

    private static Class<?> find(String name, ClassLoader loader) {
        try {
            return Class.forName(name, false, loader);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "This program lacks the class " + name
                            + ", which defines the run. Retry the run from a program that has it",
                    missing);
        }
    }
}
