package io.mobula.python;

import io.mobula.api.ActorFactory;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Providers;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import org.jspecify.annotations.Nullable;

/**
 * The object of an actor that is an instance of a Python class, in a process of its own. {@link PythonProject#actor}
 * gives its factory.
 *
 * {@snippet :
 * ActorHandle<PythonActor> counter = mobula.actor().maxRestarts(3).start(code.actor("counting:Counter", 10));
 * ObjectRef<Long> sum = counter.call(actor -> actor.call(Long.class, "add", 5));
 * }
 *
 * <p>Thread safety: any thread. Methods run one at a time.
 *
 * <p>Failure: {@link PythonException}, which the object survives. If the process dies, or a running call is cancelled,
 * the object is lost: the actor restarts within {@code maxRestarts}, or dies.
 */
public final class PythonActor implements AutoCloseable {
    private final PythonWorker worker;

    private PythonActor(PythonWorker worker) {
        this.worker = worker;
        worker.whenLostWhileIdle(Providers.get().actorLoss());
    }

    /** Calls a method. The arguments and the result travel like those of a {@link PythonFunction}. */
    @CanIgnoreReturnValue
    public <T> T call(Class<T> result, String method, @Nullable Object... arguments) throws InterruptedException {
        try {
            return worker.call(result, "." + method, Arguments.listed(arguments).toArray());
        } catch (InterruptedException cancelled) {
            worker.checkAlive(); // the interrupt has killed the process, unless the call was still waiting
            throw cancelled;
        }
    }

    /** Ends the process. The runtime calls this when the actor ends. */
    @Override
    public void close() {
        worker.close();
    }

    record Factory(
            ProjectSource source, String target, @Nullable Arguments arguments) implements ActorFactory<PythonActor> {
        @Override
        public PythonActor create() throws InterruptedException {
            return new PythonActor(PythonWorker.keeping(
                    source, target, Arguments.values(arguments).toArray()));
        }
    }
}
