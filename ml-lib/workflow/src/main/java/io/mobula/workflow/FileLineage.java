package io.mobula.workflow;

import java.util.List;

/**
 * A file of a versioned folder, with the files from which a {@linkplain Partitions#files step for each file} has made it.
 *
 * @param inputs empty if the file was committed, or made by another kind of step
 */
public record FileLineage(String asset, String version, FolderFile file, List<FileLineage> inputs) {}
