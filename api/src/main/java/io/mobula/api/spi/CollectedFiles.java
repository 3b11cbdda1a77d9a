package io.mobula.api.spi;

import java.util.List;

/**
 * The outcome of fetching the files that work has written after the end of its program.
 *
 * @param conflicts a message for each change that the folder has not taken
 */
public record CollectedFiles(List<String> paths, List<String> conflicts) {
    public static final CollectedFiles NONE = new CollectedFiles(List.of(), List.of());
}
