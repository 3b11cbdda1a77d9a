package io.mobula.warmup;

import io.mobula.code.CodeStore;
import io.mobula.core.message.Demand;
import io.mobula.executor.BodyInvoker;
import io.mobula.session.setup.NodeSessions;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;

/**
 * The parts of an executor that each task passes, made anew for a warm-up. The JVM would discard code that it has compiled
 * for other parts, as soon as a job's first task came.
 */
public interface ExecutorParts extends Closeable {
    Demand capacity();

    /** The jars of this JVM, which {@link #code} has. */
    List<Path> jars();

    CodeStore code();

    BodyInvoker wrap(BodyInvoker bodies);

    /** Records the output and the times of tasks. */
    void observe(NodeSessions sessions);
}
