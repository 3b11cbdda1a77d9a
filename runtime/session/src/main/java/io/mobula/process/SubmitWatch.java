package io.mobula.process;

import io.mobula.api.spi.MapProgress;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import java.lang.foreign.MemorySegment;

/** Observes the tasks and actor calls that this process submits, without unlisted ones. Implementations must be quick and throw nothing. */
public interface SubmitWatch {
    SubmitWatch NONE = new SubmitWatch() {};

    default void submitted(ProcessId job, String name) {}

    /** Called once for each submitted task, however often it has run. */
    default void ended(ProcessId job, String name, Outcome outcome, boolean wasPushed) {}

    /** Called for captured values that are too large for a message. The bytes are valid only during the call. */
    default void captured(ProcessId job, String name, MemorySegment bytes) {}

    /** Called several times a second while a map works, and at its end. */
    default void mapped(ProcessId job, MapProgress map) {}
}
