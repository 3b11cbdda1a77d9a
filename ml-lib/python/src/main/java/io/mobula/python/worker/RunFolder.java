package io.mobula.python.worker;

import io.mobula.python.project.Launch;
import io.mobula.run.host.CurrentRun;
import io.mobula.run.log.HashInput;
import io.mobula.run.reuse.LocalJob;
import java.nio.file.Path;

/**
 * Names the copy of a project that the workers of one run share on a machine. Outside a run, the workers of one program
 * share a copy. {@code mobula._worker.folders} fills and deletes these folders.
 */
final class RunFolder {
    private static final int KEY_CHARS = 32;

    private RunFolder() {}

    /** Names the run whose code or step runs on this thread, or else the program. */
    static String owner() {
        return CurrentRun.find().map(CurrentRun::runKey).orElseGet(LocalJob::id);
    }

    /** The same path in each code replay, and on each node with the same cache folder. */
    static Path of(Launch launch, String owner) {
        Path code = launch.folder().resolveSibling("");
        String key =
                new HashInput().text(code.getFileName().toString()).text(owner).sha256();
        return code.resolveSibling("work-" + key.substring(0, KEY_CHARS))
                .resolve(launch.folder().getFileName());
    }
}
