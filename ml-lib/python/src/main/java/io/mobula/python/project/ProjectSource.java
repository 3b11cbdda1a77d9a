package io.mobula.python.project;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the code and the environment of workers. It travels with each task, so it is small. */
public interface ProjectSource extends WorkerSource, Serializable {
    /** The contents of the files, by their paths. */
    Map<String, byte[]> files();

    /** Empty if the node's own interpreter runs the code. */
    Optional<String> lock();

    ProjectSource withPreload(List<String> modules);

    /** Changes whenever the code does. */
    String codeVersion();

    /** The fixed copy of the files. */
    PackedProject packed();

    /** See {@link ProjectVersion#inKey(PackedProject, String, boolean)}. */
    Object inKeyOfCall(String target, boolean hasOwnVersion);

    /** A digest of the model that a script has passed as an object. */
    default Optional<String> modelVersion() {
        return Optional.empty();
    }
}
