package io.mobula.python.worker;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.LostProcess;
import java.util.Map;

/** The process of a worker has ended. The runtime treats a body that ends with this exception as a lost process. */
public final class WorkerLostException extends CodedException implements LostProcess {
    /**
     * The process of a Python worker has ended. A task or an actor that ends with this counts as a lost process.
     * Remedy: Find the crash by the line in the message, or use less memory.
     */
    public static final String CODE = "PYTHON_WORKER_LOST";

    private static final long serialVersionUID = 1L;

    private final String why;
    private final transient boolean wasShared;

    public WorkerLostException(String why) {
        this(why, false);
    }

    WorkerLostException(String why, boolean wasShared) {
        super(CODE, why, Map.of(), null);
        this.why = why;
        this.wasShared = wasShared;
    }

    @Override
    public boolean wasShared() {
        return wasShared;
    }

    @Override
    public String why() {
        return why;
    }

    @Override
    public String codeName() {
        return CODE;
    }
}
