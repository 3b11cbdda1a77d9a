package io.mobula.python;

import io.mobula.api.ActorFactory;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.worker.PythonWorker;
import java.lang.foreign.MemorySegment;
import java.util.Map;

/**
 * A Python object in a process of its own that maps the batches of a table. {@link PythonProject#batches} makes it for
 * a pool of {@code mobula-data}.
 *
 * <p>The columns of a result may be Arrow's arrays, lists, NumPy's arrays or PyTorch's tensors. An array with two
 * dimensions is a column such as {@code FLOAT[384]}. Batches and results are copied between the JVM and Python.
 *
 * <p>Thread safety: one batch at a time.
 */
public final class PythonBatches implements AutoCloseable {
    private final PythonWorker worker;

    private PythonBatches(PythonWorker worker) {
        this.worker = worker;
    }

    record Factory(ProjectSource source, String target, Map<String, ?> arguments)
            implements ActorFactory<PythonBatches> {
        @Override
        public PythonBatches create() throws InterruptedException {
            return new PythonBatches(
                    PythonWorker.keeping(source, "mobula._worker.table_model:TableModel", target, arguments));
        }
    }

    /**
     * For Mobula's own modules. All bytes are messages of Arrow's streaming format.
     *
     * @param batch a schema and one record batch
     * @param columns the schema of the result
     * @return one record batch, validated against that schema
     */
    public byte[] map(byte[] batch, byte[] columns) throws InterruptedException {
        // Python gets a segment as a view of the received bytes. It would copy an array once more.
        return worker.call(byte[].class, ".map", MemorySegment.ofArray(batch), columns);
    }

    /** Calls the object's {@code close()} if it has one, and ends its process. */
    @Override
    public void close() {
        try (worker) {
            if (worker.isAlive()) worker.call(Void.class, ".close");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
