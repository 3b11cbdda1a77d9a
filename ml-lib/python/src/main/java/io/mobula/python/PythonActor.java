package io.mobula.python;

import io.mobula.api.ActorFactory;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Providers;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.ActorObject;
import io.mobula.python.worker.PythonWorker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The object of an actor that is an instance of a Python class, in a process of its own. {@link PythonProject#actor}
 * gives its factory. The actors and the actors by key of a Python program are of this class too, so Java can find them.
 *
 * {@snippet :
 * ActorHandle<PythonActor> counter = mobula.actor().maxRestarts(3).start(code.actor("counting:Counter", 10));
 * ObjectRef<Long> sum = counter.call(actor -> actor.call(Long.class, "add", 5));
 * }
 *
 * <p>Thread safety: any thread. Methods run one at a time.
 *
 * <p>Failure: {@link PythonException}, which the object survives. If the process dies, or a running call is cancelled,
 * the object is lost: the actor restarts within {@code maxRestarts}, or dies. An actor of a Python program survives a cancel.
 */
public class PythonActor implements AutoCloseable {
    private final ActorObject object;

    /** For Mobula's own modules. */
    protected PythonActor(ActorObject object) {
        this.object = object;
    }

    /** Calls a method. The arguments and the result travel like those of a {@link PythonFunction}. */
    @CanIgnoreReturnValue
    public <T> T call(Class<T> result, String method, @Nullable Object... arguments) throws InterruptedException {
        return object.call(result, method, Arguments.listed(arguments));
    }

    /** Ends the process. The runtime calls this when the actor ends. */
    @Override
    public void close() {
        object.close();
    }

    private record OfProject(PythonWorker worker) implements ActorObject {
        OfProject {
            worker.whenLost(Providers.get().actorLoss());
        }

        @Override
        public <T> T call(Class<T> result, String method, List<?> arguments) throws InterruptedException {
            try {
                return worker.call(result, "." + method, arguments.toArray());
            } catch (InterruptedException cancelled) {
                worker.checkAlive(); // the interrupt has killed the process, unless the call was still waiting
                throw cancelled;
            }
        }

        @Override
        public void close() {
            worker.close();
        }
    }

    record Factory(
            ProjectSource source, String target, @Nullable Arguments arguments) implements ActorFactory<PythonActor> {
        @Override
        public PythonActor create() throws InterruptedException {
            return new PythonActor(new OfProject(PythonWorker.keeping(
                    source, target, Arguments.values(arguments).toArray())));
        }
    }
}
